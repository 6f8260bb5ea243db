package io.davit.gradle;

import org.gradle.api.file.ConfigurableFileCollection;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.file.RegularFileProperty;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.Property;

/** The {@code davit} block of a build script. Its properties have the names of the Maven plugin's parameters. */
public interface DavitExtension {

    /** Files and directories with existing CRDs, which are shipped instead of generated ones. */
    ConfigurableFileCollection getCrdSources();

    /** The API groups whose CRDs the project ships, or {@code none}. By default, those that it reconciles or converts. */
    ListProperty<String> getApiGroups();

    /** Gives embedded Kubernetes types their list keys and required fields. This makes a released CRD stricter. */
    Property<Boolean> getStrictEmbeddedTypes();

    /** Makes the chart of a standalone application run it as its own API server by default, and not as an operator of the cluster. */
    Property<Boolean> getStandaloneChart();

    /** The output directory for the API reference, {@code api.md}. */
    DirectoryProperty getReference();

    /** The application's image without a tag. The tag is the project version. */
    Property<String> getImage();

    /** The base image: a reference, or {@code tar://FILE}. The default is {@code eclipse-temurin:25-jre}. */
    Property<String> getBaseImage();

    /** Comma-separated platforms. The default is both for a pushed image, and otherwise this machine's architecture. */
    Property<String> getPlatforms();

    /** Pushes the image to the registry in its name. */
    Property<Boolean> getPush();

    /** Adds an AOT cache to the image whose JVM runs on this machine. The default is true. */
    Property<Boolean> getAot();

    /** The minimum Kubernetes version that the application supports, such as 1.30. */
    Property<String> getKubeVersion();

    /** The output directory for the Helm chart. */
    DirectoryProperty getChart();

    /** A directory of additional chart files. They may replace generated ones. */
    DirectoryProperty getChartFiles();

    /** The output directory for plain manifests and their kustomization. */
    DirectoryProperty getManifests();

    /** Skips the plain manifests. */
    Property<Boolean> getSkipManifests();

    /** An existing namespace for the plain manifests. By default they create one. */
    Property<String> getNamespace();

    /** The optional file of chart values for the plain manifests and the OLM bundle. */
    RegularFileProperty getManifestValues();

    /** The output directory for the OLM bundle. */
    DirectoryProperty getBundle();

    /** Skips the OLM bundle. */
    Property<Boolean> getSkipBundle();

    /** A directory of additional metadata and manifests for the OLM bundle. */
    DirectoryProperty getBundleFiles();

    /** The optional file of RBAC permissions recorded by tests. */
    RegularFileProperty getPermissions();

    /** The directory with the CRDs of the last release. */
    DirectoryProperty getBaseline();

    /** Writes the current CRDs to the baseline. */
    Property<Boolean> getUpdateBaseline();

    /** Fails the build if a CRD change breaks stored objects. */
    Property<Boolean> getStrict();

    /** Skips generation. */
    Property<Boolean> getSkip();
}
