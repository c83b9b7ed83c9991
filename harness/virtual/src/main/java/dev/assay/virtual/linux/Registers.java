package dev.assay.virtual.linux;

import java.util.Arrays;
import java.util.List;

/** The general registers of a stopped thread, in the order of {@code user_regs_struct}. */
public final class Registers {
  public static final int RBX = 5;
  public static final int RAX = 10;
  public static final int RCX = 11;
  public static final int RDX = 12;

  /** The number of the current system call; -1 makes the kernel skip it. */
  public static final int CALL = 15;

  public static final int RIP = 16;
  public static final int RSP = 19;
  private static final int R11 = 6;
  private static final int FLAGS = 18;

  /** The trap and resume flags, which single steps set. */
  private static final long STEPPING = 0x10100;

  private static final int SYSCALL_BYTES = 2;
  static final int COUNT = 27;

  /** rdi, rsi, rdx, r10, r8 and r9. */
  private static final int[] ARGUMENTS = {14, 13, 12, 7, 9, 8};

  final long[] values;

  Registers(long[] values) {
    this.values = values;
  }

  public long get(int register) {
    return values[register];
  }

  public long argument(int index) {
    return values[ARGUMENTS[index]];
  }

  /** The values, without the flags and the traces of how the thread was stopped. */
  public List<Long> state() {
    long[] copy = values.clone();
    copy[CALL] = 0;
    copy[FLAGS] = 0;
    // A system call leaves the flags there.
    copy[R11] &= ~STEPPING;
    return Arrays.stream(copy).boxed().toList();
  }

  /** A copy, for a thread at the entry of a system call, with which it makes that call again. */
  public Registers repeatingCall() {
    return with(RIP, get(RIP) - SYSCALL_BYTES).with(RAX, get(CALL)).with(CALL, -1);
  }

  /** A copy with one other value. */
  public Registers with(int register, long value) {
    long[] copy = values.clone();
    copy[register] = value;
    return new Registers(copy);
  }

  /** A copy in which the first arguments of a system call are these. */
  public Registers withArguments(long... arguments) {
    long[] copy = values.clone();
    for (int i = 0; i < arguments.length; i++) {
      copy[ARGUMENTS[i]] = arguments[i];
    }
    return new Registers(copy);
  }
}
