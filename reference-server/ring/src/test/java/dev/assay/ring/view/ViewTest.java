package dev.assay.ring.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ViewTest {
  private static final List<String> PATHS =
      IntStream.range(0, 2_000).mapToObj(index -> "/key-" + index).toList();

  @Test
  void ownersDoNotDependOnTheOrderOfJoining() {
    long seed = System.nanoTime();
    System.out.println("seed " + seed);
    List<Ensemble> ensembles = new ArrayList<>(view("a", "b", "c", "d", "e").ensembles());
    List<String> owners = owners(new View(1, 64, ensembles));
    for (int i = 0; i < 20; i++) {
      Collections.shuffle(ensembles, new Random(seed + i));
      assertThat(owners(new View(1, 64, ensembles))).isEqualTo(owners);
    }
  }

  /** What one release has placed another one must find. */
  @Test
  void theOwnersOfSomePathsNeverChange() {
    assertThat(owners(view("east", "north", "south", "west")).subList(0, 8))
        .containsExactly("east", "south", "west", "west", "east", "north", "east", "east");
  }

  @Test
  void allPathsBelowAKeyShareItsOwner() {
    View view = view("a", "b", "c", "d");
    for (String path : PATHS) {
      Ensemble owner = view.owner(path);
      assertThat(view.owner(path + "/x")).isEqualTo(owner);
      assertThat(view.owner(path + "/x/y")).isEqualTo(owner);
    }
  }

  @Test
  void theFirstEnsembleOwnsTheSharedPaths() {
    View view = view("d", "a", "b", "c");
    for (String path : List.of("/", "", "x", "/zookeeper", "/zookeeper/config")) {
      assertThat(view.owner(path).name()).as(path).isEqualTo("d");
    }
    assertThat(View.key("/zookeepers")).isEqualTo("zookeepers");
  }

  @Test
  void sharesFollowTheWeightsAndMakeUpTheWhole() {
    Ensemble heavy = new Ensemble("heavy", 3, List.of());
    View view = view("light").joined(heavy);
    assertThat(view.shares().get("heavy")).isCloseTo(0.75, within(0.05));
    assertThat(view.shares().values().stream().mapToDouble(each -> each).sum())
        .isCloseTo(1, within(1e-9));
    assertThat(new View(1, 2, List.of(heavy)).shares().get("heavy")).isCloseTo(1, within(1e-9));
  }

  @Test
  void aJoinMovesKeysOnlyToTheNewEnsembleAndALeaveMovesThemBack() {
    View before = view("a", "b", "c", "d");
    View after = before.joined(new Ensemble("e", 1, List.of()));
    List<Movement> join = Movement.between(before, after);
    assertThat(join).hasSize(4).allMatch(each -> each.to().equals("e") && each.share() > 0);
    assertThat(Movement.total(join)).isCloseTo(after.shares().get("e"), within(1e-9));
    View again = after.left("e");
    assertThat(again.version()).isEqualTo(3);
    assertThat(Movement.between(before, again)).isEmpty();
    assertThat(Movement.between(after, again)).hasSize(4).allMatch(each -> each.from().equals("e"));
  }

  @Test
  void aViewIsReadAsItWasWritten() {
    View view =
        new View(
            7,
            512,
            List.of(
                new Ensemble("east", 1, List.of("10.0.0.1:2181", "[::1]:2182")),
                new Ensemble("west", 2, List.of())));
    assertThat(view)
        .hasToString(
            """
            ring 1
            version 7
            virtual-nodes 512
            ensemble east weight 1 at 10.0.0.1:2181,[::1]:2182
            ensemble west weight 2 at -
            """);
    View read = ViewText.read(view.toString());
    assertThat(read).hasToString(view.toString());
    assertThat(read.ensembles()).isEqualTo(view.ensembles());
    assertThat(owners(read)).isEqualTo(owners(view));
  }

  @Test
  void aMalformedViewIsRefusedWithItsLine() {
    String head = "ring 1\nversion 1\nvirtual-nodes 4\n";
    refused("", "line 1 must be 'ring 1'");
    refused("ring 2\nversion 1\nvirtual-nodes 4\n", "line 1 must be 'ring 1'");
    refused("ring 1\nversion x\nvirtual-nodes 4\n", "line 2 is not 'version NUMBER'");
    refused("ring 1\nversion 1\nvirtual-nodes 99999999999\n", "line 3 is not");
    refused(head, "a ring needs at least one ensemble");
    refused(head + "ensemble a weight 1\n", "line 4 is not 'ensemble NAME weight");
    refused(head + "ensemble a weight 0 at -\n", "weight 0");
    refused(head + "ensemble a/b weight 1 at -\n", "invalid ensemble name 'a/b'");
    refused(head + "ensemble a weight 1 at here\n", "'here' is not host:port");
    refused(head + "ensemble a weight 1 at -\nensemble a weight 1 at -\n", "the name a");
    refused("ring 1\nversion 0\nvirtual-nodes 4\nensemble a weight 1 at -\n", "must be at least 1");
    refused("ring 1\nversion 1\nvirtual-nodes 1\nensemble a weight 1 at -\n", "be at least");
    refused(
        "ring 1\nversion 1\nvirtual-nodes 999999999\nensemble a weight 9 at -\n",
        "total weight, it must be at most");
  }

  @Test
  void theEnsembleThatKeepsTheViewStays() {
    View view = view("a", "b");
    assertThatThrownBy(() -> view.left("a")).hasMessageContaining("first ensemble");
    assertThatThrownBy(() -> view.left("c")).hasMessageContaining("no ensemble c");
    assertThatThrownBy(() -> view.joined(view.first())).hasMessageContaining("the name a");
  }

  @Test
  void movingKeysAreReadOnlyUntilTheMoveCompletes() {
    View view = view("a", "b");
    Ensemble added = new Ensemble("c", 1, List.of());
    View joining = again(view.joining(added));
    assertThat(owners(joining)).isEqualTo(owners(view));
    assertThat(joining.participants()).hasSize(3).endsWith(added);
    View joined = again(joining.again().moved());
    assertThat(joined.version()).isEqualTo(4);
    assertThat(owners(joined)).isEqualTo(owners(view.joined(added)));
    for (String path : PATHS) {
      assertThat(joining.moves(path)).isEqualTo(!joined.owner(path).equals(view.owner(path)));
      assertThat(joining.nextOwner(path)).isEqualTo(joined.owner(path));
      assertThat(joined.moves(path)).isFalse();
    }
    View leaving = again(joined.finished().leaving("c"));
    assertThat(leaving.moves("/")).isFalse();
    assertThat(leaving.knows("c")).isTrue();
    View left = again(leaving.moved());
    assertThat(owners(left)).isEqualTo(owners(view));
    assertThat(left.participants()).hasSize(3);
    assertThat(left.knows("c")).isFalse();
    assertThat(left.finished().participants()).hasSize(2);
  }

  @Test
  void oneChangeIsFinishedBeforeTheNext() {
    View joining = view("a", "b").joining(new Ensemble("c", 1, List.of()));
    assertThatThrownBy(() -> joining.leaving("b"))
        .hasMessageContaining("c is unfinished (phase 'joining')");
    assertThatThrownBy(() -> joining.moved().leaving("b"))
        .hasMessageContaining("is unfinished (phase 'joined')");
    assertThatThrownBy(() -> view("a").joining(new Ensemble("a", 1, List.of())))
        .hasMessageContaining("two ensembles have the name a");
    assertThatThrownBy(() -> view("a", "b").leaving("a")).hasMessageContaining("first ensemble");
  }

  private static View again(View view) {
    View read = ViewText.read(view.toString());
    assertThat(read).hasToString(view.toString());
    return read;
  }

  private static void refused(String text, String why) {
    assertThatThrownBy(() -> ViewText.read(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why);
  }

  private static View view(String... names) {
    return new View(
        1,
        View.VIRTUAL_NODES,
        List.of(names).stream().map(name -> new Ensemble(name, 1, List.of())).toList());
  }

  private static List<String> owners(View view) {
    return PATHS.stream().map(path -> view.owner(path).name()).toList();
  }
}
