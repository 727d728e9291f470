package dev.upg;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** The seed of all random test input. It is fixed, so that every build of a commit tries the same input; {@code -Dseed=N} tries other input. */
public final class Seed {
  public static final long VALUE = Long.getLong("seed", 1);

  private Seed() {}

  /**
   * jqwik 1.9.3 has no setting for a default seed. It finds this hook through {@code META-INF/services}. The regular build
   * also makes only a quarter of each property's tries.
   */
  public static final class ForProperties implements AroundPropertyHook {
    private static final int JQWIK_TRIES = 1000;

    @Override
    public PropagationMode propagateTo() {
      return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property)
        throws Throwable {
      context.attributes().setSeed(String.valueOf(VALUE));
      int tries = context.attributes().tries().orElse(JQWIK_TRIES);
      context.attributes().setTries(Sample.count(Math.ceilDiv(tries, 4), tries));
      return property.execute();
    }
  }
}
