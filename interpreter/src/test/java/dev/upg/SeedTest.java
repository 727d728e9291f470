package dev.upg;

import static org.junit.jupiter.api.Assertions.assertEquals;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Without the hook, jqwik picks a new seed for each property, and the one that runs second fails. */
final class SeedTest {
  private static final Set<Long> DRAWN = ConcurrentHashMap.newKeySet();

  @Property(tries = 1)
  void aPropertyDrawsFromTheSeed(@ForAll Random random) {
    DRAWN.add(random.nextLong());
    assertEquals(1, DRAWN.size(), DRAWN::toString);
  }

  @Property(tries = 1)
  void anotherPropertyDrawsTheSame(@ForAll Random random) {
    aPropertyDrawsFromTheSeed(random);
  }
}
