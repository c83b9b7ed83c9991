package dev.assay.cluster.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.disk.DamageFaults.Damage.DamagedPlace;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.FaultAction;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DamagedPlaceTest {
  private static final byte[] THEN =
      "head|len=12|value=4711|sum=ab|len=12|value=4712|sum=cd|".getBytes(US_ASCII);
  private static final byte[] NOW =
      "head|len=99|other=0000000000|sum=ee|len=12|value=8093|sum=12|len=12|value=8094|sum=xx|"
          .getBytes(US_ASCII);

  private static int second(byte[] content, String what) {
    String text = new String(content, US_ASCII);
    return text.indexOf(what, text.indexOf(what) + 1) + what.length();
  }

  @Test
  void theSameFieldIsFoundInAFileOfAnotherLength() {
    int offset = second(THEN, "value=");
    DamagedPlace place = new DamagedPlace("log", offset, DamagedPlace.beside(THEN, offset));
    assertThat(place.find(NOW, 0)).isEqualTo(new String(NOW, US_ASCII).indexOf("value=") + 6);
    assertThat(place.find(THEN, 0)).isEqualTo(offset);
  }

  @Test
  void theLocationRoundTripsThroughFaultParameters() {
    DamagedPlace place = new DamagedPlace("log", 3, DamagedPlace.beside(THEN, 3));
    DamagedPlace read =
        DamagedPlace.of(
            new FaultAction(0, ActionKind.BIT_FLIP, List.of(), List.of(), place.details()));
    assertThat(read).usingRecursiveComparison().isEqualTo(place);
    assertThat(
            DamagedPlace.of(
                new FaultAction(0, ActionKind.BIT_FLIP, List.of(), List.of(), Map.of())))
        .isNull();
  }
}
