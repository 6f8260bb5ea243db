package io.davit.repository.run;

/**
 * Names a run in a repository.
 *
 * @param series what the run belongs to, such as {@code shop/nightly}: the namespace and name of a Backup
 * @param name of the run in its series
 */
public record RunId(String series, String name) {

    @Override
    public String toString() {
        return series + "/" + name;
    }
}
