package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.IpValidation;
import io.davit.model.name.Names;
import java.util.List;

/**
 * Validates the {@code dnsConfig}, {@code dnsPolicy} and {@code hostAliases} of a pod.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/">DNS for Services and Pods</a>
 */
final class DnsRules {

    private static final int MAX_NAMESERVERS = 3;
    private static final int MAX_SEARCH_PATHS = 32;
    private static final int MAX_SEARCH_CHARACTERS = 2048;

    private DnsRules() {}

    static void validateDns(Field spec, FieldValidator fieldValidator) {
        Field config = spec.get("dnsConfig");
        if (spec.get("dnsPolicy").textEquals("None")) {
            if (config.isAbsent()) {
                fieldValidator.required(config, "must provide `dnsConfig` when `dnsPolicy` is None");
                return;
            }
            if (config.get("nameservers").size() == 0) {
                fieldValidator.required(
                        config.get("nameservers"), "must provide at least one DNS nameserver when `dnsPolicy` is None");
                return;
            }
        }
        Field servers = config.get("nameservers");
        if (servers.size() > MAX_NAMESERVERS) {
            fieldValidator.invalid(servers, "must not have more than " + MAX_NAMESERVERS + " nameservers");
        }
        servers.items().forEach(server -> fieldValidator.validateString(server, IpValidation::validateAddress));
        validateSearches(config.get("searches"), fieldValidator);
        for (Field option : config.get("options").items()) {
            if (option.get("name").text().isEmpty()) {
                fieldValidator.required(option, "must not be empty");
            }
        }
    }

    private static void validateSearches(Field searches, FieldValidator fieldValidator) {
        if (searches.size() > MAX_SEARCH_PATHS) {
            fieldValidator.invalid(searches, "must not have more than " + MAX_SEARCH_PATHS + " search paths");
        }
        if (String.join(" ", searches.strings()).length() > MAX_SEARCH_CHARACTERS) {
            fieldValidator.invalid(
                    searches,
                    "must not have more than " + MAX_SEARCH_CHARACTERS
                            + " characters (including spaces) in the search list");
        }
        for (Field search : searches.items()) {
            String text = search.text();
            if (text.equals(".")) {
                continue;
            }
            String stripped = text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
            List<String> problems = Names.dns1123SubdomainWithUnderscore(stripped);
            problems.forEach(each -> fieldValidator.errors().invalid(search.path(), stripped, each));
        }
    }

    static void validateHostAliases(Field aliases, FieldValidator fieldValidator) {
        for (Field alias : aliases.items()) {
            fieldValidator.validateString(alias.get("ip"), IpValidation::validateAddress);
            alias.get("hostnames")
                    .items()
                    .forEach(name -> fieldValidator.validateString(name, Names::dns1123Subdomain));
        }
    }
}
