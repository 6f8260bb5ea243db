package io.davit.cri.linux;

import io.davit.model.name.Ip;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The settings of a resolver, as in {@code resolv.conf(5)}. */
public record ResolvConf(List<String> nameservers, List<String> searches, List<String> options) {

    public static final ResolvConf EMPTY = new ResolvConf(List.of(), List.of(), List.of());

    /** Parses the file. A missing file is treated as empty, as the C library does. */
    public static ResolvConf read(Path file) {
        return parse(HostInfo.readFileOrEmpty(file.toString()));
    }

    static ResolvConf parse(String text) {
        List<String> servers = new ArrayList<>();
        List<String> searches = List.of();
        List<String> options = new ArrayList<>();
        for (String line : text.lines().toList()) {
            List<String> words = List.of(line.replaceAll("[#;].*", "").strip().split("\\s+"));
            List<String> values = words.subList(1, words.size());
            switch (words.getFirst()) {
                case "nameserver" ->
                    values.stream()
                            .limit(1)
                            .filter(each -> Ip.lenient(each) != null)
                            .forEach(servers::add);
                case "search", "domain" ->
                    searches = values.stream().filter(each -> !each.equals(".")).toList();
                case "options" -> options.addAll(values);
                default -> {}
            }
        }
        return new ResolvConf(servers, searches, options);
    }
}
