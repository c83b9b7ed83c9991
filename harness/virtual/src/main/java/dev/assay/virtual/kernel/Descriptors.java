package dev.assay.virtual.kernel;

import dev.assay.virtual.io.VirtualFile;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The descriptors of a process that the emulation follows. All others are real files. */
final class Descriptors {
  private final NavigableMap<Integer, VirtualFile> files = new TreeMap<>();

  @Nullable VirtualFile get(int descriptor) {
    return files.get(descriptor);
  }

  /** Null for a file that the real kernel reads. */
  @Nullable VirtualFile emulated(int descriptor) {
    VirtualFile file = files.get(descriptor);
    return file instanceof RealFile ? null : file;
  }

  /** Closes what the descriptor was before. With null, it is then not followed. */
  void put(int descriptor, @Nullable VirtualFile file) {
    if (file != null) {
      file.retain();
    }
    VirtualFile old = file == null ? files.remove(descriptor) : files.put(descriptor, file);
    if (old != null) {
      old.release();
    }
  }

  /** The descriptors of one real file. */
  List<Integer> of(FileState state) {
    return files.keySet().stream()
        .filter(each -> files.get(each) instanceof RealFile file && file.state.equals(state))
        .toList();
  }

  boolean has(VirtualFile file) {
    return files.containsValue(file);
  }

  void closeIf(IntPredicate closed) {
    for (int descriptor : List.copyOf(files.keySet())) {
      if (closed.test(descriptor)) {
        put(descriptor, null);
      }
    }
  }

  void closeAll() {
    closeIf(_ -> true);
  }

  Descriptors copy() {
    Descriptors copy = new Descriptors();
    files.forEach(copy::put);
    return copy;
  }
}
