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

  /** Docker takes a name that no container has, such as "db", for the start of any id. */
  private static final String EXACT_CONTAINER =
      "case {node} in ?????*|*[!0-9a-f]*) exit; esac;"
          + " s=$(docker inspect -f '{{.Name}}' {node}) && echo $s && [ ${s#/} = {node} ]";

  /** These show that a command affects only the node, which may change during a run. */
  private static final List<Check> TARGET_CHECKS =
      List.of(
          new Check(
              PKILL,
              SSH + ONE_PROCESS,
              "there must be exactly one process named NAME, because pkill signals all of them",
              "give a --fault-command that signals only the server"),
          new Check(
              "(?=.*\\.)" + PKILL,
              "! " + SSH + " pgrep -l -x NAME | cut -d' ' -f2- | grep -vFx NAME",
              "pkill reads NAME as a pattern, which another program matches too",
              "give a --fault-command that signals only the server"),
          new Check(
              "docker (?:kill|stop|pause) \\{node}",
              EXACT_CONTAINER,
              "no container has this name, and Docker would take it for the start of an id",
              "give the containers' names with --node-names"));

  /** Ordered: read-only checks come before those that run a heal command. */
  private static final List<Check> CHECKS =
      List.of(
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
        Stream.concat(TARGET_CHECKS.stream(), CHECKS.stream())
            .flatMap(check -> lines.stream().flatMap(check::of))
            .distinct()
            .toList();
    for (String name : names) {
      for (ActionKind kind : kinds) {
        requireHealthy(commands.line(kind, FaultCommands.PROOF, name), kind, name, limit);
      }
      String problem = firstProblem(checks, name, limit);
      EnvironmentException.refuse(
          !problem.isEmpty(), "cannot inject faults on %s: %s".formatted(name, problem));
    }
  }

  /** Why injecting this fault now might affect more than the node; empty if it would not. */
  static String wrongTarget(FaultCommands commands, ActionKind kind, String name, Duration limit)
      throws IOException, InterruptedException {
    String line = commands.commands().getOrDefault(kind.word(), "");
    return firstProblem(
        TARGET_CHECKS.stream().flatMap(check -> check.of(line)).toList(), name, limit);
  }

  private static String firstProblem(List<Check> checks, String name, Duration limit)
      throws IOException, InterruptedException {
    for (Check check : checks) {
      String line = check.command().replace("{node}", PastedCommand.quoted(name));
      ShellCommand result = ShellCommand.run(line, limit);
      if (result.status() != 0) {
        return "%s; %s. Assay's test command %s"
            .formatted(check.problem(), check.remedy(), result.outcome());
      }
    }
    return "";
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
