package network.mandala.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReadClockTest {
  @Test
  void aNewConnectionHasSoMuchTimeForItsFirstRequest() {
    var clock = new ReadClock(10, 50, 100);

    assertThat(clock.isLate(110)).isFalse();
    assertThat(clock.isLate(111)).isTrue();
  }

  @Test
  void aBodyIsNotMeasuredHere() {
    var clock = new ReadClock(10, 50, 100);
    clock.headersReceived();

    assertThat(clock.isLate(1_000_000)).isFalse();
  }

  @Test
  void theNextRequestBeginsWithItsFirstByte() {
    var clock = new ReadClock(10, 50, 100);
    clock.headersReceived();
    clock.awaitNext();

    assertThat(clock.isLate(5_000)).isFalse();
    assertThat(clock.isLate(5_010)).isFalse();
    assertThat(clock.isLate(5_011)).isTrue();
  }

  @Test
  void headersOfWhichNothingMoreComesAreWaitedForTwiceAsLong() {
    var clock = new ReadClock(10, 50, 100);
    clock.readStarted(105);

    assertThat(clock.isExpired(120)).isFalse();
    assertThat(clock.isExpired(121)).isTrue();
  }

  @Test
  void aBodyOfWhichNothingMoreComesIsWaitedForSinceItsLastByte() {
    var clock = new ReadClock(10, 50, 100);
    clock.headersReceived();
    clock.readStarted(1_000);

    assertThat(clock.isExpired(1_050)).isFalse();
    assertThat(clock.isExpired(1_051)).isTrue();
    clock.readStarted(1_060);
    assertThat(clock.isExpired(1_061)).isFalse();
  }

  @Test
  void neitherTheNextRequestNorAnAnswerIsWaitedForHere() {
    var clock = new ReadClock(10, 50, 100);
    clock.headersReceived();

    assertThat(clock.isExpired(1_000_000)).isFalse();
    clock.readStarted(1_000);
    clock.readFinished();
    assertThat(clock.isExpired(1_000_000)).isFalse();
    clock.awaitNext();
    clock.readStarted(1_000);
    assertThat(clock.isExpired(1_000_000)).isFalse();
  }
}
