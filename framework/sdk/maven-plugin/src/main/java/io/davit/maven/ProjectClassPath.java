package io.davit.maven;

import java.io.File;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.ArtifactUtils;

/**
 * The project's class path plus the generator. If both need a library, the project's version wins, because the project
 * was compiled against it.
 */
final class ProjectClassPath {

    private final File classesDirectory;
    private final List<Artifact> projectArtifacts;
    private final Collection<Artifact> generatorArtifacts;

    ProjectClassPath(File classesDirectory, Collection<Artifact> project, Collection<Artifact> generatorArtifacts) {
        this.classesDirectory = classesDirectory;
        this.projectArtifacts = project.stream()
                .filter(each -> !Artifact.SCOPE_TEST.equals(each.getScope()))
                .toList();
        this.generatorArtifacts = generatorArtifacts;
    }

    List<File> files() {
        Map<String, File> files = new LinkedHashMap<>();
        Stream.concat(projectArtifacts.stream(), generatorArtifacts.stream())
                .filter(ProjectClassPath::isOnClassPath)
                .forEach(each -> files.putIfAbsent(artifactKey(each), each.getFile()));
        return Stream.concat(Stream.of(classesDirectory), files.values().stream())
                .toList();
    }

    /** Returns the project's dependencies with the given group ID, as a class path. */
    String classPathOfGroup(String group) {
        return projectArtifacts.stream()
                .filter(each -> isOnClassPath(each) && each.getGroupId().equals(group))
                .map(each -> each.getFile().getPath())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static boolean isOnClassPath(Artifact artifact) {
        return artifact.getFile() != null && artifact.getArtifactHandler().isAddedToClasspath();
    }

    private static String artifactKey(Artifact artifact) {
        String name = ArtifactUtils.versionlessKey(artifact);
        return artifact.hasClassifier() ? name + ":" + artifact.getClassifier() : name;
    }
}
