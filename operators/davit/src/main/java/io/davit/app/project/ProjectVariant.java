package io.davit.app.project;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The choices that select among the template's files and lines.
 *
 * @param standalone whether the application hosts its own API server
 * @param crds the existing CRDs to write operators for; empty for a sample
 * @param librariesBundled whether the project contains Davit's libraries
 */
record ProjectVariant(
        boolean gradle, boolean kotlin, boolean standalone, List<ExistingCrd> crds, boolean librariesBundled) {

    /** Returns the conditions that hold for {@code #if} lines. */
    Set<String> templateConditions() {
        Set<String> conditions = new HashSet<>(
                Set.of(gradle ? "gradle" : "maven", kotlin ? "kotlin" : "java", crds.isEmpty() ? "sample" : "crd"));
        conditions.add(standalone ? "standalone" : "hosted");
        if (librariesBundled) {
            conditions.add("bundled");
        }
        return conditions;
    }

    /** Returns whether the project has this file of the template. */
    boolean includesFile(String path) {
        if (path.endsWith(".gradle.kts")) {
            return gradle;
        }
        if (path.equals("pom.xml") || path.startsWith(".mvn/")) {
            return !gradle;
        }
        if (path.endsWith(kotlin ? ".java" : ".kt")) {
            return false;
        }
        if (path.matches(".*/(WebPage|WebPages|WebPagesTest|hello)\\.\\w+")) {
            return crds.isEmpty() && !standalone;
        }
        if (path.matches(".*/(Database|Databases|DatabasesTest|orders)\\.\\w+")) {
            return crds.isEmpty() && standalone;
        }
        return crds.isEmpty() || !path.endsWith("/aggregated.yaml");
    }

    /** Returns the commands that test and run the project, on a system with this name separator. */
    List<String> nextStepCommands(String separator) {
        String wrapper = "." + separator + (gradle ? "gradlew" : "mvnw");
        return List.of(wrapper + " test", wrapper + (gradle ? " bootRun" : " spring-boot:run"));
    }
}
