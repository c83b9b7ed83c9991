package dev.assay.cluster.command;

import dev.assay.cluster.EnvironmentException;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.PastedCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks fault commands before the first fault. A command of a built-in set is recognised by its
 * text, so the checks also apply to a repeated run, and never to a command that the user replaced.
 * Of the user's own commands only the proofs are run: the others may not be idempotent.
 */
public final class CommandChecks {
  private static final String SSH = FaultCommands.SSH_PREFIX;
  private static final String PKILL = SSH + " pkill -(?:KILL|TERM|STOP) -x (\\S+)";
  private static final String SYSTEMCTL = SSH + " systemctl start (\\S+)";

  /** Children of a matching process, such as Redis's fork for a snapshot, belong to it. */
  private static final String ONE_PROCESS =
      " ps -o pid=,ppid=,stat= -C NAME | awk '$3 !~ /^Z/ {p[$1] = $2} END {for (i in p)"
          + " n += !(p[i] in p); print n + 0, \"found\"; exit n != 1}'";

  /** These owners give a new pod another name; deleting a Node's mirror pod stops nothing. */
  private static final String RECREATED =
      "s=$(kubectl get pod {node} -o 'jsonpath={.metadata.ownerReferences[0].kind}') || exit 2;"
          + " echo owner: ${s:-none}; case $s in ''|ReplicaSet|ReplicationController|DaemonSet|Job"
          + "|Node) exit 1; esac";

  /** Ordered: read-only checks come before those that run a heal command. */
  private static final List<Check> CHECKS =
      List.of(
          new Check(
              PKILL,
              SSH + ONE_PROCESS,
              "there must be exactly one process named NAME, because pkill signals all of them",
              "give a --fault-command that signals only the server"),
          new Check(
              PKILL,
              SSH + " pkill -0 -x NAME",
              "the ssh user is not permitted to send signals to NAME",
              "log in as another user, or give a --fault-command with sudo"),
          new Check(
              SYSTEMCTL,
              SSH + " systemctl is-active NAME",
              "the systemd unit NAME is not active, so systemd cannot restart this server",
              "give --fault-command kill.heal=COMMAND and stop.heal=COMMAND"),
          new Check(
              "docker (?:kill|stop) \\{node}",
              "s=$(docker inspect -f '{{.HostConfig.AutoRemove}}' {node}) && [ $s = false ]",
              "the container must not use --rm, which deletes it and its anonymous volumes on exit",
              "start it without --rm"),
          new Check(
              FaultCommands.DELETE_POD + ".*",
              RECREATED,
              "once deleted, this pod would not be recreated with the same name",
              "use the pods of a StatefulSet"),
          new Check(
              SYSTEMCTL,
              SSH + " systemctl start NAME",
              "the heal command `systemctl start NAME` fails",
              "let the ssh user run it, or give --fault-command kill.heal=COMMAND and"
                  + " stop.heal=COMMAND"),
          new Check(
              "docker start \\{node}",
              "docker start {node}",
              "the heal command `docker start` fails",
              "check your access to the Docker daemon"));

  /** {@code NAME} in the other components stands for the first group of {@code applies}. */
  private record Check(String applies, String command, String problem, String remedy) {
    Stream<Check> of(String line) {
      Matcher match = Pattern.compile(applies.replace(SSH, Pattern.quote(SSH))).matcher(line);
      if (!match.matches()) {
        return Stream.empty();
      }
      String name = match.groupCount() == 0 ? "" : match.group(1);
      return Stream.of(
          new Check(applies, command.replace("NAME", name), problem.replace("NAME", name), remedy));
    }
  }

  private CommandChecks() {}

  /**
   * Checks the commands of the planned kinds for every node name, with {@code limit} per command,
   * and throws {@code EnvironmentException} at the first failure.
   */
  public static void require(
      FaultCommands commands, Set<ActionKind> planned, Collection<String> names, Duration limit)
      throws IOException, InterruptedException {
    List<ActionKind> kinds = planned.stream().sorted().toList();
    List<String> lines =
        kinds.stream()
            .flatMap(kind -> Stream.of(kind.word(), kind + FaultCommands.HEAL))
            .map(name -> commands.commands().getOrDefault(name, ""))
            .toList();
    List<Check> checks =
        CHECKS.stream().flatMap(check -> lines.stream().flatMap(check::of)).distinct().toList();
    for (String name : names) {
      for (ActionKind kind : kinds) {
        requireHealthy(commands.line(kind, FaultCommands.PROOF, name), kind, name, limit);
      }
      for (Check check : checks) {
        String line = check.command().replace("{node}", PastedCommand.quoted(name));
        ShellCommand result = ShellCommand.run(line, limit);
        EnvironmentException.refuse(
            result.status() != 0,
            "cannot inject faults on %s: %s; %s. Assay's test command %s"
                .formatted(name, check.problem(), check.remedy(), result.outcome()));
      }
    }
  }

  private static void requireHealthy(String proof, ActionKind kind, String name, Duration limit)
      throws IOException, InterruptedException {
    if (!proof.isEmpty()) {
      ShellCommand result = ShellCommand.run(proof, limit);
      EnvironmentException.refuse(
          result.status() != FaultCommands.NOT_IN_EFFECT,
          "cannot inject faults on %s: the command %s.proof must exit with 1 (no fault), but %s"
              .formatted(name, kind, result.text()));
    }
  }
}
