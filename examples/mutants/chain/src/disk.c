// Files in the working directory. Every error stops the process: after a failed sync, the kernel may have dropped
// the pages, and a second sync would succeed without them.
#include "chain.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static int file = -1;

static long must(long result, const char *action) {
  if (result < 0) die("cannot %s: %s", action, strerror(errno));
  return result;
}

bool disk_read(const char *name, Buffer *content) {
  int fd = open(name, O_RDONLY);
  if (fd < 0 && errno == ENOENT) return false;
  must(fd, "open the state");
  char block[1 << 16];
  for (long size; (size = must(read(fd, block, sizeof block), "read the state")) > 0;) buffer_add(content, block, size);
  close(fd);
  return true;
}

void disk_create(const char *name) {
  if (file >= 0) close(file);
  if (unlink(name) < 0 && errno != ENOENT) must(-1, "delete an unfinished snapshot");
  file = must(open(name, O_WRONLY | O_CREAT | O_EXCL, 0644), "create a snapshot");
}

void disk_append(const Buffer *bytes) {
  for (size_t done = 0; done < bytes->size;) {
    done += must(write(file, bytes->bytes + done, bytes->size - done), "write the state");
  }
}

void disk_sync(void) { must(fsync(file), "sync the state"); }

void disk_rename(const char *from, const char *to) { must(rename(from, to), "rename a snapshot"); }

void disk_sync_folder(void) {
  int fd = must(open(".", O_RDONLY | O_DIRECTORY), "open the data folder");
  must(fsync(fd), "sync the data folder");
  close(fd);
}
