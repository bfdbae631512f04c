using System.Collections.Concurrent;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios;

/// <summary>Loads the parts that scenarios refer to: by name from the catalog, or by path from disk. Each part is parsed once,
/// because draws read a scenario thousands of times. Thread-safe.</summary>
internal sealed class PartFiles
{
    /// <summary>Longest file, in bytes.</summary>
    public const long MaxBytes = 4L * YamlTree.MaxCharacters;

    // The built-in catalog never changes, so all readings of a process share its parts.
    private static readonly ConcurrentDictionary<SourceFile, SourceNode> BuiltInParts = new();

    private readonly Catalog _catalog;
    private readonly bool _isClosed;
    private readonly ConcurrentDictionary<(string Folder, SourceFile From, string Reference), SourceNode> _parsed = new();

    /// <summary>Uses a catalog to look up names.</summary>
    /// <param name="catalog">The catalog.</param>
    /// <param name="isClosed">Whether references to files on disk are errors.</param>
    public PartFiles(Catalog catalog, bool isClosed = false) => (_catalog, _isClosed) = (catalog, isClosed);

    /// <summary>Loads the part that a scalar refers to. Adds an error and returns null on failure.</summary>
    /// <param name="folder">Folder of the part in the catalog.</param>
    /// <param name="reference">Name or path.</param>
    /// <param name="path">Path of the key, for error messages.</param>
    /// <param name="errors">Receives the errors.</param>
    /// <param name="name">The name in the catalog, or the name of the file without extension.</param>
    public SourceNode? Load(string folder, ScalarNode reference, string path, ScenarioErrors errors, out string name)
    {
        name = LooksLikePath(reference.Text) ? NameOf(reference.Text) : reference.Text;
        (string, SourceFile, string) key = (folder, reference.File, reference.Text);
        if (_parsed.TryGetValue(key, out SourceNode? known))
            return known;
        SourceNode? part = Parse(folder, reference, path, errors);
        if (part is not null && errors.Count == 0)
            _parsed[key] = part;
        return part;
    }

    private SourceNode? Parse(string folder, ScalarNode reference, string path, ScenarioErrors errors)
    {
        if (LooksLikePath(reference.Text))
        {
            string? text = ReadBeside(reference, path, errors, out SourceFile? file);
            return text is null ? null : YamlTree.Load(text, file!, errors);
        }
        if (_catalog.Find(folder, reference.Text) is { } found)
            return ParseOfCatalog(found, new SourceFile($"catalog {folder}/{reference.Text}", null, folder), errors);
        IReadOnlyList<string> names = _catalog.Names(folder);
        errors.Add(reference, path, $"{reference.Kind} is not in the catalog{NearestName.Hint(reference.Text, names)} (it has " +
            $"{NearestName.List(names)}; a path ends in `.yaml`)");
        return null;
    }

    private SourceNode? ParseOfCatalog(string text, SourceFile file, ScenarioErrors errors)
    {
        bool isBuiltIn = _catalog == Catalog.BuiltIn;
        if (isBuiltIn && BuiltInParts.TryGetValue(file, out SourceNode? known))
            return known;
        SourceNode? part = YamlTree.Load(text, file, errors);
        if (isBuiltIn && part is not null && errors.Count == 0)
            BuiltInParts[file] = part;
        return part;
    }

    /// <summary>Reads the file that a scalar refers to. Its path is relative to the file that contains the scalar.</summary>
    public string? ReadBeside(ScalarNode reference, string path, ScenarioErrors errors, out SourceFile? file)
    {
        file = null;
        if (reference.File.CatalogFolder is { } folder && !Path.IsPathRooted(reference.Text))
        {
            file = new SourceFile($"catalog {folder}/{reference.Text}", null, folder);
            if (_catalog.FindFile($"{folder}/{reference.Text}") is { } found)
                return found;
            errors.Add(reference, path, $"{reference.Kind} is not in the catalog's folder `{folder}`");
            return null;
        }
        if (_isClosed)
            return Refuse("files cannot be used here; write their content, or run the scenario on the command line");
        string full = Path.Combine(reference.File.Directory ?? "", reference.Text);
        file = new SourceFile(full, Path.GetDirectoryName(full));
        return ReadFile(full, out string? error) ?? Refuse(error!);

        string? Refuse(string message)
        {
            errors.Add(reference, path, message);
            return null;
        }
    }

    /// <summary>Reads a file. Returns null and sets the error on failure.</summary>
    public static string? ReadFile(string path, out string? error)
    {
        error = null;
        try
        {
            if (Directory.Exists(path))
                error = $"`{path}` is a directory; a file was expected";
            else if (!File.Exists(path))
                error = $"the file `{path}` does not exist";
            return error is null ? InputFile.ReadText(path, MaxBytes) : null;
        }
        catch (FileTooLongException)
        {
            error = $"the file `{path}` is longer than {MaxBytes} bytes; check that it is the right file, or shorten it";
            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            error = $"the file `{path}` cannot be read: {e.Message}";
            return null;
        }
    }

    private static bool LooksLikePath(string text) =>
        text.Contains('/', StringComparison.Ordinal) || text.Contains('\\', StringComparison.Ordinal)
        || text.EndsWith(".yaml", StringComparison.OrdinalIgnoreCase) || text.EndsWith(".yml", StringComparison.OrdinalIgnoreCase);

    /// <summary>Turns the name of a file into a valid name.</summary>
    private static string NameOf(string path)
    {
        string name = new(Path.GetFileNameWithoutExtension(path).ToLowerInvariant().Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-')
            .ToArray());
        return name.Length is 0 or > 100 ? "file" : name;
    }
}
