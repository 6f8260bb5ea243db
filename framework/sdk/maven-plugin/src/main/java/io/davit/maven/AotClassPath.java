package io.davit.maven;

import java.util.List;
import java.util.stream.Stream;
import org.apache.maven.model.Dependency;
import org.apache.maven.project.MavenProject;

/**
 * Keeps {@code davit-development} out of Spring's AOT processing. {@code spring-boot:process-aot} sees optional
 * dependencies, and would generate code for their auto-configurations, which the packaged jar lacks.
 */
final class AotClassPath {

    private static final String PROCESS_AOT_GOAL = "process-aot";

    private AotClassPath() {}

    /** @param goals the goals and phases on the command line */
    static void excludeDevelopmentServer(MavenProject project, List<String> goals) {
        boolean processesAot = hasGoal(goals, PROCESS_AOT_GOAL) || bindsProcessAot(project);
        if (processesAot && !hasGoal(goals, "run") && !hasGoal(goals, "start")) {
            project.getDependencies().stream()
                    .filter(Dependency::isOptional)
                    .filter(dependency -> dependency.getManagementKey().equals("io.davit:davit-development:jar"))
                    .forEach(dependency -> dependency.setScope("test"));
        }
    }

    private static boolean hasGoal(List<String> goals, String name) {
        return goals.stream()
                .anyMatch(goal -> goal.contains("spring-boot") && goal.split("@", 2)[0].endsWith(":" + name));
    }

    private static boolean bindsProcessAot(MavenProject project) {
        return Stream.ofNullable(project.getPlugin("org.springframework.boot:spring-boot-maven-plugin"))
                .flatMap(plugin -> plugin.getExecutions().stream())
                .anyMatch(execution -> execution.getGoals().contains(PROCESS_AOT_GOAL));
    }
}
