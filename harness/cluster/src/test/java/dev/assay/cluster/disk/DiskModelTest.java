package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.assay.cluster.disk.DiskCall.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The partial states of a power loss, and the files in which states are stored. */
final class DiskModelTest {
  private static final int PAGE = SparseFile.PAGE;
  private final DiskModel model = new DiskModel();
  @TempDir private Path folder;

  @BeforeEach
  void createAFile() {
    DiskImage.EMPTY.calls().forEach(model::apply);
    model.apply(DiskCall.of(Kind.CREATE, "a", 1, 0600));
  }

  private void write(long offset, int length, char letter) {
    model.apply(
        new DiskCall(
            Kind.WRITE,
            "a",
            1,
            offset,
            ("" + letter).repeat(length).getBytes(StandardCharsets.US_ASCII)));
  }

  private void sync() {
    model.apply(DiskCall.of(Kind.SYNC, "a", 1, 0));
  }

  /** Each file's name and size, and the first byte of each sector that has one. */
  private static String text(DiskImage image) {
    StringBuilder text = new StringBuilder();
    for (DiskCall call : image.durableCalls()) {
      for (int at = 0; at < call.data().length; at += WriteBack.SECTOR) {
        text.append(call.data()[at] == 0 ? "" : "" + (char) call.data()[at]);
      }
      text.append(call.kind() == Kind.RESIZE ? "(" + call.name() + " " + call.number() + ")" : "");
    }
    return text.toString();
  }

  private Set<String> partialStates() {
    return LongStream.range(0, 3_000)
        .mapToObj(seed -> text(model.after(DiskLoss.PARTIAL, seed)))
        .collect(Collectors.toSet());
  }

  @Test
  void appendsSurviveAsAPrefixThatZerosMayFollow() {
    write(0, 512, 's');
    sync();
    write(512, 512, 'x');
    write(1024, PAGE, 'y');
    assertThat(partialStates())
        .containsExactlyInAnyOrder(
            "s(a 512)",
            "sx(a 1024)",
            "sxyyyyyy(a 4096)",
            "sxyyyyyyyy(a 5120)",
            "s(a 1024)",
            "s(a 5120)",
            "sx(a 5120)",
            "sxyyyyyy(a 5120)");
    assertThat(text(model.after(DiskLoss.ZEROS, 0))).isEqualTo("s(a 5120)");
    assertThat(text(model.after(DiskLoss.TORN, 0))).isEqualTo("sxyyyyyy(a 4096)");
  }

  @Test
  void overwrittenPagesSurviveIndependentlyAndTearBetweenSectors() {
    write(0, 2 * PAGE, 's');
    sync();
    write(0, 2 * PAGE, 'x');
    assertThat(partialStates())
        .allMatch(state ->
            state.substring(0, 8).matches("x*s*") && state.substring(8).matches("x*s*.a 8192."))
        .contains("ssssssssxxxxxxxx(a 8192)", "xxxsssssxxxxxxxx(a 8192)");
  }

  @Test
  void aRenameMaySurviveWithoutTheDataButNotWithoutAnEarlierTruncation() {
    model.apply(DiskCall.of(Kind.RESIZE, "a", 1, PAGE));
    write(0, 1024, 'x');
    model.apply(DiskCall.of(Kind.RENAME, "a", "b"));
    assertThat(text(model.after(DiskLoss.DATA, 0))).isEqualTo("(b 4096)");
    assertThat(partialStates())
        .containsExactlyInAnyOrder("", "(a 0)", "(a 4096)", "xx(a 4096)", "(b 4096)", "xx(b 4096)");
    assertThat(model.unsynced(DiskLoss.UNSYNCED)).contains("rename a to b", "1024 bytes of b");
  }

  @Test
  void anOpenFileIsReplacedAtomicallyAtEveryInstant() throws IOException {
    Path journal = folder.resolve(DiskJournal.FILE);
    DiskJournal.create(journal, model.after(DiskLoss.KILL, 0), 0);
    UnmountedDisk disk = UnmountedDisk.in(folder);
    disk.create("b");
    disk.rename("a", ".fuse_hidden01");
    disk.rename("b", "a");
    disk.sync("a");
    List<String> states = new ArrayList<>();
    try (DiskPlayback playback = new DiskPlayback(journal)) {
      for (DiskPlayback.Call call : DiskPlayback.outline(journal).calls()) {
        playback.advanceTo(call.nanos());
        states.add(call.name() + text(playback.after(DiskLoss.KILL, 0)));
      }
    }
    assertThat(states).containsExactly("create:b(a 0)", "rename:b(a 0)(b 0)", "sync:a(a 0)");
  }

  @Test
  void aSyncOfARangeKeepsOnlyItsPages() {
    write(0, 3 * PAGE, 'x');
    model.apply(DiskCall.of(Kind.RESIZE, "a", 1, 2 * PAGE + 512));
    model.apply(DiskCall.syncOf("a", 1, PAGE, 2 * PAGE));
    assertThat(text(model.after(DiskLoss.UNSYNCED, 0))).isEqualTo("x".repeat(8) + "(a 8704)");
    sync();
    assertThat(text(model.after(DiskLoss.UNSYNCED, 0))).isEqualTo("x".repeat(17) + "(a 8704)");
  }

  @ParameterizedTest
  @EnumSource(names = {"KILL", "DATA"})
  void aStoredStateKeepsTheAgesAndKindsOfItsFiles(DiskLoss loss) throws IOException {
    String odd = FileNames.text(new byte[] {(byte) 0xff});
    model.apply(DiskCall.of(Kind.CREATE, "dated", 2, 0600));
    model.apply(DiskCall.of(Kind.DATE, "dated", 0, 7));
    model.apply(DiskCall.of(Kind.CREATE, odd, 3, 0600));
    model.apply(DiskCall.of(Kind.MAKE_FIFO, "fifo", 0, 0640));
    model.now = Duration.ofSeconds(5).toNanos();
    write(0, 1, 'x');
    model.now *= 2;
    DiskJournal.create(folder.resolve("image"), model.after(loss, 0), 0);
    Path data = folder.resolve("data");
    DiskImage.read(folder.resolve("image")).writeTo(data);
    Instant older = Files.getLastModifiedTime(FileNames.resolve(data, odd)).toInstant();
    assertThat(Files.getLastModifiedTime(data.resolve("a")).toInstant())
        .isEqualTo(older.plusSeconds(5));
    assertThat(Files.getLastModifiedTime(data.resolve("dated")).toInstant())
        .isEqualTo(Instant.EPOCH.plusNanos(7));
    assertThat(Files.getAttribute(data.resolve("fifo"), "unix:mode"))
        .isEqualTo(NativeFiles.FIFO | 0640);
  }

  @Test
  void aStoredStateKeepsExtendedAttributes() throws IOException {
    long plain = model.after(DiskLoss.KILL, 0).digest();
    model.apply(DiskCall.attribute("a", "kept", "x\0y"));
    model.apply(DiskCall.attribute("a", "removed", ""));
    model.apply(DiskCall.attribute("a", "removed", null));
    DiskJournal.create(folder.resolve("image"), model.after(DiskLoss.KILL, 0), 0);
    DiskImage image = DiskImage.read(folder.resolve("image"));
    assertThat(image.digest()).isNotEqualTo(plain);
    assertThat(image.durableCalls())
        .filteredOn(call -> call.kind() == Kind.ATTRIBUTE)
        .extracting(DiskCall::other)
        .containsExactly("kept\0x\0y");
  }

  @Test
  void aDamagedImageIsRefused() throws IOException {
    write(0, PAGE, 'x');
    Path file = folder.resolve("image");
    DiskJournal.create(file, model.after(DiskLoss.KILL, 0), 0);
    assertThat(text(DiskImage.read(file))).isEqualTo("xxxxxxxx(a 4096)");
    byte[] bytes = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
    assertThatIOException().isThrownBy(() -> DiskImage.read(file));
    bytes[PAGE / 2]++;
    Files.write(file, bytes);
    assertThatIOException().isThrownBy(() -> DiskImage.read(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"../b", "/b", "..", "link/b"})
  void anImageThatLeavesItsFolderIsRefused(String name) throws IOException {
    List<DiskImage.Item> items =
        List.of(
            new DiskImage.Item("", Kind.MAKE_FOLDER, 0755, "", new SparseFile()),
            new DiskImage.Item("link", Kind.SYMLINK, 0, "..", new SparseFile()),
            new DiskImage.Item(name, Kind.CREATE, 0600, "", new SparseFile()));
    Path file = folder.resolve("image");
    DiskJournal.create(file, new DiskImage(items), 0);
    assertThatIOException().isThrownBy(() -> DiskImage.read(file));
  }

  @Test
  void whatWasWrittenBackSurvivesAPowerLossAndLaterWritesDoNot() {
    write(0, 512, 'x');
    assertThat(text(model.after(DiskLoss.UNSYNCED, 0))).isEmpty();
    model.writeBack();
    write(512, 512, 'y');
    assertThat(text(model.after(DiskLoss.UNSYNCED, 0))).isEqualTo("x(a 512)");
  }
}
