package io.distric.config;

/**
 * Files of the namespaces other than {@code default}, see {@code docs/operate/namespaces.md}.
 * Section {@code namespaces}.
 *
 * @param catalogDir folder with a subfolder for each namespace whose rules and workflows are
 *     applied automatically, like those of {@code default} in {@code catalog.dir}; empty: none
 * @param configDir folder with a file {@code NAME.yaml} for each namespace that has settings of its
 *     own, such as sources or plugins; empty: none. A node reads the file when it opens the
 *     namespace
 */
public record NamespacesConfig(@Default("") String catalogDir, @Default("") String configDir) {}
