package io.davit.test.controllers.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.UnmodifiableClassException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.springframework.core.io.ClassPathResource;
import org.springframework.test.context.TestContextManager;
import org.springframework.util.ClassUtils;

/**
 * Runs tests with mutants in one JVM, because a new one needs ten times as long for a test. It reads a {@link Request}
 * from each line of its input, prints an event for each test, and stops at the first failure.
 */
final class MutantRunner implements TestExecutionListener {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** The test is JUnit's identifier of a selector. */
    record Request(String test, Map<String, String> properties, List<Mutant> mutants) {}

    private final PrintStream events;
    private final CancellationToken cancellation = CancellationToken.create();

    private MutantRunner(PrintStream events) {
        this.events = events;
    }

    public static void main(String[] arguments) throws Exception {
        PrintStream events = System.out;
        System.setOut(System.err);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            Request request = MAPPER.readValue(line, Request.class);
            Set<String> mutated = plant(request.mutants());
            request.properties().forEach(System::setProperty);
            new MutantRunner(events).run(request.test());
            request.properties().keySet().forEach(System::clearProperty);
            for (String className : mutated) {
                redefine(className, readOriginal(className));
            }
            events.println(event("done"));
        }
        System.exit(0);
    }

    /** Returns the classes that it has changed. */
    private static Set<String> plant(List<Mutant> mutants)
            throws IOException, ClassNotFoundException, UnmodifiableClassException {
        Map<String, byte[]> classes = new HashMap<>();
        for (Mutant mutant : mutants) {
            String name = mutant.className();
            classes.put(name, mutant.applyTo(classes.getOrDefault(name, readOriginal(name))));
            redefine(name, classes.get(name));
        }
        return classes.keySet();
    }

    private static byte[] readOriginal(String className) throws IOException {
        return new ClassPathResource(className.replace('.', '/') + ".class").getContentAsByteArray();
    }

    private static void redefine(String className, byte[] classFile)
            throws ClassNotFoundException, UnmodifiableClassException {
        ByteBuddyAgent.install().redefineClasses(new ClassDefinition(ClassUtils.forName(className, null), classFile));
    }

    private static ObjectNode event(String type) {
        return MAPPER.createObjectNode().put("type", type);
    }

    private void run(String test) {
        LauncherFactory.create()
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.parse(test).orElseThrow())
                        .filters(TagFilter.excludeTags("e2e"))
                        .forExecution()
                        .listeners(this)
                        .cancellationToken(cancellation)
                        .build());
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        events.println(event("started").put("id", test.getUniqueId()));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            cancellation.cancel();
            events.println(event("failed")
                    .put("id", test.getUniqueId())
                    .put(
                            "message",
                            result.getThrowable().map(Throwable::toString).orElse("")));
        }
        // A cached context would keep what a mutant has done to it.
        if (test.getSource().orElse(null) instanceof ClassSource source) {
            new TestContextManager(source.getJavaClass()).getTestContext().markApplicationContextDirty(null);
        }
    }
}
