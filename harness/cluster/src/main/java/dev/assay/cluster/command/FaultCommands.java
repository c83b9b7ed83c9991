package dev.assay.cluster.command;

import dev.assay.checker.KnownNames;
import dev.assay.cluster.Capabilities;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.PastedCommand;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The user's commands by their names: {@code kill} breaks, {@code kill.heal} heals, and {@code
 * kill.proof} ends with 0 while the fault is in effect, with 1 while it is not, and otherwise if it
 * cannot tell.
 */
public record FaultCommands(Map<String, String> commands) {
  static final String HEAL = ".heal";
  static final String PROOF = ".proof";

  /** What commands can do. */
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

  /** A pod's controller starts it again; and its first process ignores SIGSTOP from inside. */
  private static final String KUBECTL =
      """
      kill=kubectl delete pod {node} --grace-period=1 --wait=false
      kill.heal=true
      kill.proof=s=$(kubectl get pod {node} --ignore-not-found \
      -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}') || exit 2; [ "$s" != True ]
      """;

  private static final String SSH =
      """
      kill=SSH pkill -KILL -x NAME
      kill.heal=SSH systemctl start NAME
      kill.proof=SSH '! ps -o stat= -C NAME | grep -qv ^Z'
      stop=SSH pkill -TERM -x NAME
      stop.heal=SSH systemctl start NAME
      stop.proof=SSH '! ps -o stat= -C NAME | grep -qv ^Z'
      pause=SSH pkill -STOP -x NAME
      pause.heal=SSH pkill -CONT -x NAME
      pause.proof=SSH 'ps -o stat= -C NAME | grep -q ^T'
      """
          .replace("SSH", "ssh -o BatchMode=yes {node}");

  /** Throws {@link IllegalArgumentException} for an unknown name, and for a missing counterpart. */
  public FaultCommands {
    commands = new TreeMap<>(commands);
    List<String> names =
        POSSIBLE.stream()
            .flatMap(kind -> Stream.of("", HEAL, PROOF).map(part -> kind + part))
            .toList();
    for (String name : commands.keySet()) {
      if (!names.contains(name)) {
        throw new IllegalArgumentException(KnownNames.unknown("--fault-command", name, names));
      }
      String fault = name.replaceFirst("\\..*", "");
      for (String needed : List.of(fault, fault + HEAL, name)) {
        if (commands.getOrDefault(needed, "").isBlank()) {
          throw new IllegalArgumentException(
              "--fault-command %s needs --fault-command %s=COMMAND".formatted(name, needed));
        }
      }
    }
  }

  /** A ready set; throws {@link IllegalArgumentException} if there is none of this name. */
  public static Map<String, String> readySet(String name) {
    String lines =
        switch (name) {
          case "docker" -> DOCKER;
          case "kubectl" -> KUBECTL;
          case String ssh when ssh.matches("ssh:\\w[\\w.-]{0,14}") ->
              SSH.replace("NAME", ssh.substring("ssh:".length()));
          default ->
              throw new IllegalArgumentException(
                  "--fault-set is docker, kubectl or ssh:PROGRAM (as ps names it), not " + name);
        };
    Map<String, String> commands = new TreeMap<>();
    lines.lines().map(line -> line.split("=", 2)).forEach(pair -> commands.put(pair[0], pair[1]));
    return commands;
  }

  /** What they can do, and how to get the rest. */
  public Capabilities capabilities() {
    Map<ActionKind, String> lacking = new TreeMap<>();
    POSSIBLE.stream()
        .filter(kind -> !commands.containsKey(kind.word()))
        .forEach(kind -> lacking.put(kind, "no --fault-command does that to this cluster"));
    return new Capabilities(Set.copyOf(POSSIBLE), lacking);
  }

  /** Empty if the user has named none. */
  String line(ActionKind kind, String part, String node) {
    return commands.getOrDefault(kind + part, "").replace("{node}", PastedCommand.quoted(node));
  }
}
