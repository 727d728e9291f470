package dev.upg.tests.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasAnnotations;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.upg.Sampled;
import dev.upg.Thorough;
import dev.upg.tests.check.Programs;
import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Every compiled test runs in the gate or belongs to a job of the sweep. {@code .ci/jobs} only searches the sources, so this reads the
 * class files. {@link ReleaseCheckTest} checks that each job runs before a release.
 */
final class EveryTestRunsTest {
  /** As in {@code junit-platform.properties}. */
  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(30);
  private static final JavaClasses CLASSES = new ClassFileImporter()
      .importPaths(Stream.of("interpreter", "interpreter/clusters", "tests")
          .map(module -> Programs.ROOT.resolve(module).resolve("target/test-classes")).toList());

  @Test
  void everyTestClassHasANameThatSurefireSelects() {
    assertEquals(List.of(), testClasses().map(JavaClass::getName).filter(name -> !name.endsWith("Test")).toList());
  }

  /** A job has a class's simple name, so this also fails if two long classes share one. */
  @Test
  void everyClassWithLongTestsIsAJob() throws Exception {
    var expected = testClasses().filter(test -> uses(test, Thorough.class) || uses(test, Sampled.class))
        .map(test -> "long:" + test.getSimpleName()).sorted().toList();
    var jobs = new ProjectCopy(Programs.ROOT).run(".ci/sweep", "--list", "long").output().lines().sorted().toList();
    assertEquals(expected, jobs);
  }

  /** The build leaves out the tags {@code servers} and {@code rehearsals}, and {@code .ci/job} runs them only in these classes. */
  @Test
  void noOtherClassHasATagOfItsOwn() {
    assertEquals(List.of("RealServersTest", "RehearsalsTest"),
        testClasses().filter(test -> uses(test, Tag.class)).map(JavaClass::getSimpleName).sorted().toList());
  }

  @Test
  void noTestShortensItsTimeout() {
    var shortened = testClasses().flatMap(EveryTestRunsTest::declarations)
        .filter(one -> one.tryGetAnnotationOfType(Timeout.class).filter(EveryTestRunsTest::isShort).isPresent())
        .map(HasAnnotations::getDescription).distinct().toList();
    assertEquals(List.of(), shortened, "remove @Timeout: the default guards against a hang");
  }

  private static boolean isShort(Timeout timeout) {
    return Duration.of(timeout.value(), timeout.unit().toChronoUnit()).compareTo(DEFAULT_TIMEOUT) < 0;
  }

  private static Stream<JavaClass> testClasses() {
    return CLASSES.stream()
        .filter(one -> one.isTopLevelClass() && !one.getModifiers().contains(JavaModifier.ABSTRACT))
        .filter(one -> methods(one).anyMatch(EveryTestRunsTest::isTest));
  }

  /** ArchUnit doesn't import JUnit's and jqwik's annotations here, so reflection reads them. */
  private static boolean isTest(JavaMethod method) {
    return method.getAnnotations().stream()
        .anyMatch(annotation -> AnnotationSupport.isAnnotated(annotation.getRawType().reflect(), Testable.class));
  }

  private static boolean uses(JavaClass test, Class<? extends Annotation> annotation) {
    return declarations(test).anyMatch(one -> one.isAnnotatedWith(annotation));
  }

  private static Stream<HasAnnotations<?>> declarations(JavaClass test) {
    return Stream.concat(classesOf(test), methods(test));
  }

  private static Stream<JavaMethod> methods(JavaClass test) {
    return classesOf(test).flatMap(one -> one.getMethods().stream());
  }

  /** The class, its superclasses, and the classes that are nested in them, with their superclasses. */
  private static Stream<JavaClass> classesOf(JavaClass test) {
    var hierarchy = test.getClassHierarchy();
    var nested = CLASSES.stream().filter(one -> one.getEnclosingClass().filter(hierarchy::contains).isPresent());
    return Stream.concat(hierarchy.stream(), nested.flatMap(one -> one.getClassHierarchy().stream()));
  }
}
