package io.davit.app;

import picocli.CommandLine.IVersionProvider;

/** Reads the version from the jar's manifest. */
final class Version implements IVersionProvider {

    @Override
    public String[] getVersion() {
        String version = Davit.class.getPackage().getImplementationVersion();
        return new String[] {"davit " + (version == null ? "(development build)" : version)};
    }
}
