package dev.assay.cluster.linux;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;

/**
 * A static x86-64 program for {@link SyncCalls}. It installs a seccomp filter that reports {@code
 * sync} and {@code syncfs} to descriptor 3, calls {@code syncfs(-1)} to wait until the harness has
 * copied that descriptor, and executes its arguments. The harness cannot install the filter itself,
 * because every thread that it starts afterwards would inherit it.
 */
final class SyncLauncher {
  private static final int HEADER_BYTES = 64;
  private static final int SEGMENT_BYTES = 56;
  private static final long ADDRESS = 0x400000;

  /** Each line has an offset, the bytes of an instruction, and its source. */
  private static final String LISTING =
      """
      00 e82a000000       call 2f
      05 b89d000000       mov eax, SYS_prctl    ; only a process without CAP_SYS_ADMIN needs this
      0a bf26000000       mov edi, PR_SET_NO_NEW_PRIVS
      0f be01000000       mov esi, 1
      14 31d2             xor edx, edx
      16 4531d2           xor r10d, r10d
      19 4531c0           xor r8d, r8d
      1c 0f05             syscall
      1e e80c000000       call 2f
      23 b83c000000       mov eax, SYS_exit
      28 bf7e000000       mov edi, 126
      2d 0f05             syscall
      2f be2c000000       mov esi, WAIT_KILLABLE_RECV | NEW_LISTENER | SPEC_ALLOW
      34 488d0547000000   lea rax, [82]
      3b 50               push rax
      3c 6a07             push 7
      3e 4889e2           mov rdx, rsp
      41 bf01000000       mov edi, SECCOMP_SET_MODE_FILTER
      46 b83d010000       mov eax, SYS_seccomp
      4b 0f05             syscall
      4d 4883c410         add rsp, 16
      51 85c0             test eax, eax
      53 7907             jns 5c
      55 0fbaf605         btr esi, 5            ; WAIT_KILLABLE_RECV needs Linux 5.19
      59 72d9             jc 34
      5b c3               ret
      5c b832010000       mov eax, SYS_syncfs
      61 bfffffffff       mov edi, -1
      66 0f05             syscall
      68 488b4c2408       mov rcx, [rsp + 8]    ; argc
      6d 488d742418       lea rsi, [rsp + 24]   ; argv + 1
      72 488b3e           mov rdi, [rsi]
      75 488d14ce         lea rdx, [rsi + 8 * rcx]
      79 b83b000000       mov eax, SYS_execve
      7e 0f05             syscall
      80 eba1             jmp 23
      82 2000000004000000 ld arch
      8a 150000033e0000c0 jne AUDIT_ARCH_X86_64, aa
      92 2000000000000000 ld nr
      9a 15000200a2000000 jeq SYS_sync, b2
      a2 1500010032010000 jeq SYS_syncfs, b2
      aa 060000000000ff7f ret SECCOMP_RET_ALLOW
      b2 060000000000c07f ret SECCOMP_RET_USER_NOTIF
      """;

  private SyncLauncher() {}

  /** The executable file. */
  static byte[] bytes() {
    byte[] code =
        HexFormat.of()
            .parseHex(String.join("", LISTING.lines().map(it -> it.split(" ", 3)[1]).toList()));
    int start = HEADER_BYTES + SEGMENT_BYTES;
    ByteBuffer elf = ByteBuffer.allocate(start + code.length).order(ByteOrder.LITTLE_ENDIAN);
    // 64 bits, little-endian, ET_EXEC, EM_X86_64.
    elf.put(HexFormat.of().parseHex("7f454c4602010100000000000000000002003e0001000000"));
    elf.putLong(ADDRESS + start).putLong(HEADER_BYTES).putLong(0).putInt(0);
    elf.putShort((short) HEADER_BYTES).putShort((short) SEGMENT_BYTES).putLong(1);
    // One PT_LOAD segment, readable and executable, with the whole file.
    elf.putInt(1).putInt(5).putLong(0).putLong(ADDRESS).putLong(ADDRESS);
    elf.putLong(elf.capacity()).putLong(elf.capacity()).putLong(4096);
    return elf.put(code).array();
  }
}
