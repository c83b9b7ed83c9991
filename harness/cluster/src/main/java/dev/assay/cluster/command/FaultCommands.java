package dev.assay.cluster.command;

import dev.assay.checker.KnownNames;
import dev.assay.cluster.Capabilities;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.PastedCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The user's commands by name. {@code kill} injects the fault and {@code kill.heal} undoes it.
 * {@code kill.proof} exits with 0 while the fault is in effect, with 1 while it is not, and with
 * another status if it is undecided. {@code kill.id} prints something that changes when the server
 * restarts, such as its pid.
 */
public record FaultCommands(Map<String, String> commands) {
  static final String HEAL = ".heal";
  static final String PROOF = ".proof";
  static final String ID = ".id";
  static final int IN_EFFECT = 0;
  static final int NOT_IN_EFFECT = 1;
  static final String SSH_PREFIX = "ssh -o BatchMode=yes {node}";
  static final String DELETE_POD = "kubectl delete pod ";

  private static final Duration USUAL_LIMIT = Duration.ofSeconds(25);

  /** Readiness probes commonly begin a minute after the pod's start. */
  private static final Duration POD_LIMIT = Duration.ofMinutes(3);

  /** The fault kinds that commands can implement. */
  private static final List<ActionKind> POSSIBLE =
      List.of(ActionKind.KILL, ActionKind.STOP, ActionKind.PAUSE);

  private static final String DOCKER =
      """
      kill=docker kill {node}
      kill.heal=docker start {node}
      kill.proof=s=$(docker inspect -f '{{.State.Running}}' {node}) || exit 2; [ $s = false ]
      stop=docker stop {node}
      stop.heal=docker start {node}
      stop.proof=s=$(docker inspect -f '{{.State.Running}}' {node}) || exit 2; [ $s = false ]
      pause=docker pause {node}
      pause.heal=docker unpause {node}
      pause.proof=s=$(docker inspect -f '{{.State.Paused}}' {node}) || exit 2; [ $s = true ]
      """;

  /**
   * Deleting a pod sends SIGTERM whatever the grace period, so it is a stop. The pod's first
   * process ignores SIGKILL and SIGSTOP from inside, so there is no kill and no pause.
   */
  private static final String KUBECTL =
      """
      stop=kubectl delete pod {node} --grace-period=1 --wait=false
      stop.heal=true
      stop.proof=s=$(kubectl get pod {node} --ignore-not-found \
      -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}') || exit 2; [ "$s" != True ]
      stop.id=kubectl get pod {node} -o 'jsonpath={.status.containerStatuses[*].containerID}'
      """;

  private static final String SSH =
      """
      kill=SSH pkill -KILL -x NAME
      kill.heal=SSH systemctl start NAME
      kill.proof=SSH '! ps -o stat= -C NAME | grep -qv ^Z'
      kill.id=SSH pgrep -o -x NAME
      stop=SSH pkill -TERM -x NAME
      stop.heal=SSH systemctl start NAME
      stop.proof=SSH '! ps -o stat= -C NAME | grep -qv ^Z'
      stop.id=SSH pgrep -o -x NAME
      pause=SSH pkill -STOP -x NAME
      pause.heal=SSH pkill -CONT -x NAME
      pause.proof=SSH 'ps -o stat= -C NAME | grep -q ^T'
      """
          .replace("SSH", SSH_PREFIX);

  /** Throws {@link IllegalArgumentException} for an unknown name, and for a missing counterpart. */
  public FaultCommands {
    commands = new TreeMap<>(commands);
    List<String> names =
        POSSIBLE.stream()
            .flatMap(kind -> Stream.of("", HEAL, PROOF, ID).map(part -> kind + part))
            .filter(name -> !name.equals(ActionKind.PAUSE + ID))
            .toList();
    for (String name : commands.keySet()) {
      Arguments.refuse(!names.contains(name), KnownNames.unknown("--fault-command", name, names));
      String fault = name.replaceFirst("\\..*", "");
      for (String needed : List.of(fault, fault + HEAL, name)) {
        Arguments.refuse(
            commands.getOrDefault(needed, "").isBlank(),
            "--fault-command %s needs --fault-command %s=COMMAND".formatted(name, needed));
      }
    }
  }

  /**
   * A built-in set, overridden by the user's commands. Throws {@code IllegalArgumentException} for
   * an unknown set.
   */
  public static Map<String, String> readySet(String name, Map<String, String> own) {
    String lines =
        switch (name) {
          case "docker" -> DOCKER;
          case "kubectl" ->
              KUBECTL + (own.containsKey("kill") ? KUBECTL.replaceAll("(?m)^stop", "kill") : "");
          case String ssh when ssh.matches("ssh:\\w[\\w.-]{0,14}") ->
              SSH.replace("NAME", ssh.substring("ssh:".length()));
          default ->
              throw new IllegalArgumentException(
                  "--fault-set takes docker, kubectl or ssh:PROGRAM (the process name in ps), not "
                      + name);
        };
    Map<String, String> commands = new TreeMap<>();
    lines.lines().map(line -> line.split("=", 2)).forEach(pair -> commands.put(pair[0], pair[1]));
    commands.putAll(own);
    return commands;
  }

  /** The supported faults, and how to enable the others. */
  public Capabilities capabilities() {
    Map<ActionKind, String> lacking = new TreeMap<>();
    POSSIBLE.stream()
        .filter(kind -> !commands.containsKey(kind.word()))
        .forEach(kind -> lacking.put(kind, "it needs its own --fault-command"));
    if (deletesPods()) {
      lacking.replace(
          ActionKind.KILL,
          "deleting a pod is a graceful stop; use --faults stop, or give --fault-command"
              + " kill=COMMAND");
    }
    return new Capabilities(Set.copyOf(POSSIBLE), lacking);
  }

  /** The timeout for a command and its proof: the user's choice, or the default if 0. */
  public Duration limit(long chosenMillis) {
    if (chosenMillis > 0) {
      return Duration.ofMillis(chosenMillis);
    }
    return deletesPods() ? POD_LIMIT : USUAL_LIMIT;
  }

  private boolean deletesPods() {
    return commands.values().stream().anyMatch(line -> line.startsWith(DELETE_POD));
  }

  /** The command line for a node; empty if the user gave none. */
  String line(ActionKind kind, String part, String node) {
    return commands.getOrDefault(kind + part, "").replace("{node}", PastedCommand.quoted(node));
  }
}
