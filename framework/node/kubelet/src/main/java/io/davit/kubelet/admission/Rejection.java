package io.davit.kubelet.admission;

/** The reason why a node rejects a pod, such as {@code OutOfcpu}. */
public record Rejection(String reason, String message) {}
