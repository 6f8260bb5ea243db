package io.davit.network.service;

/** What a node's rules for one port of a Service are made of. */
public record PortRules(Frontend frontend, Usable usable) {

    /** Whether connections that come to the node from outside have rules of their own. */
    boolean hasOuterRules() {
        return frontend.isReachableFromOutside();
    }
}
