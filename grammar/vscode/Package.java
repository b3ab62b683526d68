import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Packs the extension for VS Code: {@code java Package.java SOURCE TARGET LICENSE} writes {@code
 * TARGET/distric.vsix}, a zip file with two manifests. npm installs the libraries and the tools. If
 * npm is missing or cannot install them, this program prints a message and does not create the
 * file.
 */
final class Package {

  private static final FileTime STAMP = FileTime.from(Instant.parse("2026-01-01T00:00:00Z"));
  private static final List<String> PACKED =
      List.of("package.json", "language-configuration.json", "README.md");
  private static final List<String> PACKED_FOLDERS = List.of("syntaxes", "snippets", "images");

  private final Path source;
  private final Path bundles;
  private final Path notices;
  private final Path vsix;
  private final Path license;

  private Package(Path source, Path target, Path license) {
    this.source = source;
    this.bundles = target.resolve("vscode").toAbsolutePath();
    this.notices = bundles.resolveSibling("vscode-notices.txt");
    this.vsix = target.resolve("distric.vsix");
    this.license = license;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    new Package(Path.of(arguments[0]), Path.of(arguments[1]), Path.of(arguments[2])).run();
  }

  private void run() throws IOException, InterruptedException {
    Files.deleteIfExists(vsix);
    Optional<String> npm = npm();
    if (npm.isEmpty()) {
      System.out.println("npm is not on the PATH: the VS Code extension is not packed");
      return;
    }
    if (!installed()
        && call(npm.get(), "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error")
            != 0) {
      System.out.println("npm ci failed: the VS Code extension is not packed");
      return;
    }
    Files.copy(source.resolve("package-lock.json"), stamp(), StandardCopyOption.REPLACE_EXISTING);
    deleteTree(bundles);
    String inputs = bundles + "-inputs.json";
    String outdir = "--outdir=" + bundles;
    if (call(npm.get(), "run", "--silent", "bundle", "--", outdir, "--metafile=" + inputs) != 0
        || call("node", "notices.mjs", inputs, notices.toString()) != 0) {
      System.err.println("bundling the VS Code extension failed");
      System.exit(1);
    }
    pack();
  }

  private static Optional<String> npm() {
    boolean windows = System.getProperty("os.name").startsWith("Windows");
    String name = windows ? "npm.cmd" : "npm";
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(java.io.File.pathSeparator))
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst();
  }

  /** Whether the packages of the current lock file are installed. Then npm needs no network. */
  private boolean installed() throws IOException {
    return Files.exists(stamp())
        && Files.mismatch(stamp(), source.resolve("package-lock.json")) == -1;
  }

  private Path stamp() {
    return source.resolve("node_modules/installed-lock.json");
  }

  private int call(String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(command).directory(source.toFile()).inheritIO().start().waitFor();
  }

  private void pack() throws IOException {
    Map<String, byte[]> entries = new TreeMap<>();
    for (String name : PACKED) {
      entries.put("extension/" + name, Files.readAllBytes(source.resolve(name)));
    }
    for (String folder : PACKED_FOLDERS) {
      for (Path file : files(source.resolve(folder))) {
        String name = source.relativize(file).toString().replace('\\', '/');
        entries.put("extension/" + name, Files.readAllBytes(file));
      }
    }
    for (Path file : files(bundles)) {
      entries.put("extension/dist/" + file.getFileName(), Files.readAllBytes(file));
    }
    entries.put("extension/LICENSE.txt", Files.readAllBytes(license));
    entries.put("extension/ThirdPartyNotices.txt", Files.readAllBytes(notices));
    entries.put(
        "extension.vsixmanifest", manifest().getBytes(java.nio.charset.StandardCharsets.UTF_8));
    entries.put(
        "[Content_Types].xml",
        contentTypes(entries).getBytes(java.nio.charset.StandardCharsets.UTF_8));
    try (OutputStream file = Files.newOutputStream(vsix);
        ZipOutputStream zip = new ZipOutputStream(file)) {
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        ZipEntry head = new ZipEntry(entry.getKey());
        head.setLastModifiedTime(STAMP);
        zip.putNextEntry(head);
        zip.write(entry.getValue());
        zip.closeEntry();
      }
    }
    System.out.println(vsix + ": " + Files.size(vsix) / 1024 + " KB, " + entries.size() + " files");
  }

  private String manifest() throws IOException {
    String json = Files.readString(source.resolve("package.json"));
    return """
    <?xml version="1.0" encoding="utf-8"?>
    <PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
      <Metadata>
        <Identity Language="en-US" Id="%s" Version="%s" Publisher="%s"/>
        <DisplayName>%s</DisplayName>
        <Description xml:space="preserve">%s</Description>
        <Tags>distric,rules,workflow,__ext_distric</Tags>
        <Categories>Programming Languages,Snippets,Linters,Formatters,Testing</Categories>
        <GalleryFlags>Public</GalleryFlags>
        <License>extension/LICENSE.txt</License>
        <Icon>extension/images/icon.png</Icon>
        <Properties>
          <Property Id="Microsoft.VisualStudio.Code.Engine" Value="%s"/>
          <Property Id="Microsoft.VisualStudio.Code.ExtensionDependencies" Value=""/>
          <Property Id="Microsoft.VisualStudio.Code.ExtensionPack" Value=""/>
          <Property Id="Microsoft.VisualStudio.Code.ExtensionKind" Value="workspace"/>
        </Properties>
      </Metadata>
      <Installation>
        <InstallationTarget Id="Microsoft.VisualStudio.Code"/>
      </Installation>
      <Dependencies/>
      <Assets>
        <Asset Type="Microsoft.VisualStudio.Code.Manifest" Path="extension/package.json" Addressable="true"/>
        <Asset Type="Microsoft.VisualStudio.Services.Content.Details" Path="extension/README.md" Addressable="true"/>
        <Asset Type="Microsoft.VisualStudio.Services.Content.License" Path="extension/LICENSE.txt" Addressable="true"/>
        <Asset Type="Microsoft.VisualStudio.Services.Icons.Default" Path="extension/images/icon.png" Addressable="true"/>
      </Assets>
    </PackageManifest>
    """
        .formatted(
            value(json, "name"),
            value(json, "version"),
            value(json, "publisher"),
            value(json, "displayName"),
            value(json, "description"),
            value(json, "vscode"));
  }

  private static String contentTypes(Map<String, byte[]> entries) {
    Map<String, String> types = new TreeMap<>();
    for (String name : entries.keySet()) {
      String extension = name.substring(name.lastIndexOf('.'));
      types.put(
          extension,
          switch (extension) {
            case ".json" -> "application/json";
            case ".js" -> "application/javascript";
            case ".css" -> "text/css";
            case ".png" -> "image/png";
            case ".svg" -> "image/svg+xml";
            case ".md" -> "text/markdown";
            case ".vsixmanifest" -> "text/xml";
            default -> "text/plain";
          });
    }
    StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"utf-8\"?>\n");
    xml.append("<Types xmlns=\"http://schemas.openxmlformats.org/package/2006/content-types\">\n");
    types.forEach(
        (extension, type) ->
            xml.append(
                "  <Default Extension=\"%s\" ContentType=\"%s\"/>\n".formatted(extension, type)));
    return xml.append("</Types>\n").toString();
  }

  private static String value(String json, String key) {
    Matcher found = Pattern.compile("\"" + key + "\": \"([^\"]*)\"").matcher(json);
    if (!found.find()) {
      throw new IllegalStateException("package.json has no " + key);
    }
    return found.group(1).replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> walk = Files.walk(folder)) {
      return walk.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static void deleteTree(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    List<Path> paths;
    try (Stream<Path> walk = Files.walk(folder)) {
      paths = new ArrayList<>(walk.sorted().toList());
    }
    for (Path path : paths.reversed()) {
      Files.delete(path);
    }
  }
}
