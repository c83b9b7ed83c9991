package raft;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * Keeps a node's Raft state in one file, as a sequence of batches of records. Each flush appends a
 * batch with its length and checksum, and each snapshot replaces the file.
 */
final class FileStore implements RaftStore {
  private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();
  private static final int HEADER = 8;

  private final Path file;
  private final List<Object> unwritten = new ArrayList<>();
  private final NavigableMap<Long, LogEntry> entries = new TreeMap<>();
  private RaftEndpointPersistentState endpoint;
  private RaftTermPersistentState term =
      MODELS.createRaftTermPersistentStateBuilder().setTerm(0).build();
  private Optional<SnapshotChunk> snapshot = Optional.empty();
  private FileOutputStream log;

  /** Opens the store in an existing folder. If that is empty, the node starts as {@code first}. */
  FileStore(Path folder, Member first) throws IOException, ClassNotFoundException {
    file = folder.resolve("raft.log");
    endpoint = endpoint(first);
    if (Files.exists(file)) {
      recover(ByteBuffer.wrap(Files.readAllBytes(file)));
    }
    // This drops a torn batch, and makes one durable that a killed process had not synced yet.
    log = rewrite();
  }

  /** Forgets all but the term, to start again as a new member. */
  void reset(Member self) throws IOException {
    endpoint = endpoint(self);
    entries.clear();
    snapshot = Optional.empty();
    compact();
  }

  RestoredRaftState restored(List<String> hosts) {
    List<RaftEndpoint> founders = new ArrayList<>();
    hosts.forEach(host -> founders.add(new Member(host, Member.FOUNDER)));
    var members = MODELS.createRaftGroupMembersViewBuilder().setLogIndex(0);
    return new RestoredRaftState(
        endpoint,
        members.setMembers(founders).setVotingMembers(founders).build(),
        term,
        snapshot.map(FileStore::whole).orElse(null),
        List.copyOf(entries.values()));
  }

  @Override
  public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) throws IOException {
    append(state);
    flush();
  }

  @Override
  public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
    // The command line names them at every start.
  }

  @Override
  public void persistAndFlushTerm(RaftTermPersistentState state) throws IOException {
    append(state);
    flush();
  }

  @Override
  public void persistLogEntries(List<LogEntry> added) {
    added.forEach(this::append);
  }

  @Override
  public void truncateLogEntriesFrom(long index) {
    append(index);
  }

  /** A snapshot of {@link Values} has one chunk, so it is complete at once. */
  @Override
  public void persistSnapshotChunk(SnapshotChunk chunk) throws IOException {
    apply(chunk);
    compact();
  }

  @Override
  public void truncateLogEntriesUntil(long index) {
    // The snapshot has replaced them already.
  }

  @Override
  public void deleteSnapshotChunks(long index, int count) {
    // No snapshot is ever incomplete.
  }

  @Override
  public void flush() throws IOException {
    if (!unwritten.isEmpty()) {
      log.write(batch(unwritten));
      log.getFD().sync(); // Without this line, a power loss undoes acknowledged writes.
      unwritten.clear();
    }
  }

  private void append(Object record) {
    apply(record);
    unwritten.add(record);
  }

  private void apply(Object record) {
    switch (record) {
      case RaftEndpointPersistentState state -> endpoint = state;
      case RaftTermPersistentState state -> term = state;
      case LogEntry entry -> entries.put(entry.getIndex(), entry);
      case SnapshotChunk chunk -> {
        // Later entries stay only if they follow the snapshot's last one (Raft, figure 13).
        LogEntry last = entries.get(chunk.getIndex());
        boolean follow = last != null && last.getTerm() == chunk.getTerm();
        entries.headMap(follow ? chunk.getIndex() : Long.MAX_VALUE, true).clear();
        snapshot = Optional.of(chunk);
      }
      default -> entries.tailMap((Long) record, true).clear();
    }
  }

  private void compact() throws IOException {
    log.close();
    log = rewrite();
  }

  /** Replaces the file atomically, and returns the stream that appends to the new one. */
  private FileOutputStream rewrite() throws IOException {
    List<Object> all = new ArrayList<>(List.of(endpoint, term));
    snapshot.ifPresent(all::add);
    all.addAll(entries.values());
    Path next = file.resolveSibling("raft.new");
    FileOutputStream out = new FileOutputStream(next.toFile());
    out.write(batch(all));
    out.getFD().sync();
    Files.move(next, file, ATOMIC_MOVE);
    try (FileChannel folder = FileChannel.open(file.getParent())) {
      folder.force(true);
    }
    unwritten.clear();
    return out;
  }

  /** Applies the batches before the first one that a crash has left incomplete. */
  private void recover(ByteBuffer bytes) throws IOException, ClassNotFoundException {
    while (bytes.remaining() > HEADER) {
      int length = bytes.getInt();
      int checksum = bytes.getInt();
      if (length <= 0 || length > bytes.remaining()) {
        return;
      }
      byte[] body = new byte[length];
      bytes.get(body);
      if (checksum(body) != checksum) {
        return;
      }
      try (var in = new ObjectInputStream(new ByteArrayInputStream(body))) {
        ((List<?>) in.readObject()).forEach(this::apply);
      }
    }
  }

  private static byte[] batch(List<Object> records) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(records);
    }
    byte[] body = bytes.toByteArray();
    ByteBuffer batch = ByteBuffer.allocate(HEADER + body.length);
    return batch.putInt(body.length).putInt(checksum(body)).put(body).array();
  }

  private static int checksum(byte[] body) {
    CRC32 crc = new CRC32();
    crc.update(body);
    return (int) crc.getValue();
  }

  private static RaftEndpointPersistentState endpoint(Member self) {
    return MODELS
        .createRaftEndpointPersistentStateBuilder()
        .setLocalEndpoint(self)
        .setVoting(self.generation() == Member.FOUNDER)
        .build();
  }

  private static SnapshotEntry whole(SnapshotChunk chunk) {
    return MODELS
        .createSnapshotEntryBuilder()
        .setIndex(chunk.getIndex())
        .setTerm(chunk.getTerm())
        .setGroupMembersView(chunk.getGroupMembersView())
        .setSnapshotChunks(List.of(chunk))
        .build();
  }
}
