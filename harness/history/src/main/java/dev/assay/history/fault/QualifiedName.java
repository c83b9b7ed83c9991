package dev.assay.history.fault;

/**
 * The name of a fault or role within a group of nodes: {@code etcd:kill}, {@code etcd:leader}. In
 * plans and histories, a name without a group belongs to the main group.
 *
 * @param group empty if the name is not qualified
 */
public record QualifiedName(String group, String word) {
  public static QualifiedName parse(String text) {
    int colon = text.lastIndexOf(':');
    return colon < 1
        ? new QualifiedName("", text)
        : new QualifiedName(text.substring(0, colon), text.substring(colon + 1));
  }

  public static boolean isUnqualified(String text) {
    return parse(text).group.isEmpty();
  }

  @Override
  public String toString() {
    return group.isEmpty() ? word : group + ":" + word;
  }
}
