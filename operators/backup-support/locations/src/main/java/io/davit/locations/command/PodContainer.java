package io.davit.locations.command;

/** The container that a command runs in. */
public record PodContainer(String namespace, String pod, String container) {

    @Override
    public String toString() {
        return "pod " + namespace + "/" + pod;
    }
}
