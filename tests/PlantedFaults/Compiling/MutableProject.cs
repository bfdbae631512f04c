using System.Text.RegularExpressions;
using System.Xml.Linq;
using Aurigraph.PlantedFaults.Tests.Mutants;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Emit;

namespace Aurigraph.PlantedFaults.Tests.Compiling;

/// <summary>Compiles a project with the changes of mutants. The project is parsed once; for each mutant only the changed files are parsed
/// again.</summary>
internal sealed partial class MutableProject
{
    // Only errors matter here.
    private static readonly CSharpParseOptions Parsing =
        new CSharpParseOptions(LanguageVersion.Latest, DocumentationMode.None).WithFeatures([new("run-nullable-analysis", "never")]);

    private static readonly string[] Implicit =
        ["System", "System.Collections.Generic", "System.IO", "System.Linq", "System.Threading", "System.Threading.Tasks"];

    private readonly string _project;
    private readonly CSharpCompilation _compilation;
    private readonly Dictionary<string, SyntaxTree> _trees;

    /// <summary>Parses a project.</summary>
    /// <param name="project">The folder of the project.</param>
    public MutableProject(string project)
    {
        _project = project;
        string folder = Path.Combine(RepositoryFolder.Root, project);
        string file = Directory.GetFiles(folder, "*.csproj").Single();
        AssemblyName = Path.GetFileNameWithoutExtension(file);
        _trees = Sources(folder).ToDictionary(path => Path.GetRelativePath(folder, path).Replace('\\', '/'),
            path => Parse(WithoutGenerators(File.ReadAllText(path)), path), StringComparer.Ordinal);
        _compilation = CSharpCompilation.Create(
            AssemblyName,
            [.. _trees.Values, Parse(Prelude(file), "Prelude.cs")],
            References().Where(r => !r.Display!.EndsWith($"{AssemblyName}.dll", StringComparison.Ordinal)),
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, optimizationLevel: OptimizationLevel.Release,
                nullableContextOptions: NullableContextOptions.Enable, concurrentBuild: false));
    }

    /// <summary>The name of the compiled assembly.</summary>
    public string AssemblyName { get; }

    /// <summary>Whether a mutant changes the project.</summary>
    public bool IsChangedBy(Mutant mutant) => EditsOf(mutant).Any();

    /// <summary>Compiles the project with the changes of a mutant.</summary>
    /// <exception cref="InvalidOperationException">A text to replace does not occur exactly once, or the result does not compile: the
    /// mutant is outdated.</exception>
    public byte[] Compile(Mutant mutant)
    {
        CSharpCompilation changed = _compilation;
        foreach (IGrouping<string, Edit> edits in EditsOf(mutant).GroupBy(e => e.File))
        {
            SyntaxTree tree = _trees.GetValueOrDefault(edits.Key) ?? throw Outdated(mutant, $"{_project} has no file {edits.Key}");
            changed = changed.ReplaceSyntaxTree(tree, Parse(Edited(tree.ToString(), mutant, edits), tree.FilePath));
        }
        return Emit(changed, errors => Outdated(mutant, $"it does not compile: {errors}"));
    }

    /// <summary>Compiles the project with every file rewritten.</summary>
    /// <param name="rewrite">Returns the new root of the file that a model describes.</param>
    /// <exception cref="InvalidOperationException">The result does not compile.</exception>
    public byte[] Compile(Func<SemanticModel, SyntaxNode> rewrite)
    {
        CSharpCompilation changed = _compilation;
        foreach (SyntaxTree tree in _trees.Values)
            changed = changed.ReplaceSyntaxTree(tree, tree.WithRootAndOptions(rewrite(_compilation.GetSemanticModel(tree)), Parsing));
        return Emit(changed, errors => new InvalidOperationException($"The rewritten {_project} does not compile: {errors}"));
    }

    /// <summary>Returns the text of a file after a mutant's changes to it.</summary>
    /// <exception cref="InvalidOperationException">A text to replace does not occur exactly once.</exception>
    public static string Edited(string source, Mutant mutant, IEnumerable<Edit> edits) =>
        edits.Aggregate(source, (text, edit) => Apply(mutant, text, edit));

    private IEnumerable<Edit> EditsOf(Mutant mutant) => mutant.Edits.Where(e => (e.Project ?? mutant.Project) == _project);

    private static byte[] Emit(CSharpCompilation compilation, Func<string, Exception> failure)
    {
        const int ErrorsShown = 10;
        using var image = new MemoryStream();
        EmitResult result = compilation.Emit(image);
        return result.Success ? image.ToArray()
            : throw failure(string.Join("; ", result.Diagnostics.Where(d => d.Severity == DiagnosticSeverity.Error).Take(ErrorsShown)));
    }

    private static string Apply(Mutant mutant, string text, Edit edit)
    {
        int first = text.IndexOf(edit.Find, StringComparison.Ordinal);
        if (first < 0)
            throw Outdated(mutant, $"{edit.File} does not contain `{edit.Find}`");
        if (text.IndexOf(edit.Find, first + 1, StringComparison.Ordinal) >= 0)
            throw Outdated(mutant, $"{edit.File} contains `{edit.Find}` more than once");
        return string.Concat(text.AsSpan(0, first), edit.Replace, text.AsSpan(first + edit.Find.Length));
    }

    private static InvalidOperationException Outdated(Mutant mutant, string why) =>
        new($"The mutant \"{mutant.Name}\" is outdated: {why}. Change its search text to match the current source.");

    private static SyntaxTree Parse(string text, string path) => CSharpSyntaxTree.ParseText(text.ReplaceLineEndings("\n"), Parsing, path);

    /// <summary>Source generators do not run here, so a generated regular expression becomes an ordinary one.</summary>
    private static string WithoutGenerators(string text) =>
        RegexToGenerate().Replace(text, "private static Regex ${name}() => new(${arguments});");

    [GeneratedRegex(@"\[GeneratedRegex\((?<arguments>.*?), Timeout\.Infinite\)\]\s*private static partial Regex (?<name>\w+)\(\);",
        RegexOptions.Singleline, Timeout.Infinite)]
    private static partial Regex RegexToGenerate();

    private static IEnumerable<string> Sources(string folder) => Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories)
        .Where(path => !Path.GetRelativePath(folder, path).Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj"))
        .Order(StringComparer.Ordinal);

    /// <summary>The source that the build normally generates: global usings, the version, and access to internals.</summary>
    private static string Prelude(string file)
    {
        var project = XDocument.Load(file);
        IEnumerable<string> Items(string name) => project.Descendants(name).SelectMany(item => item.Attribute("Include")!.Value.Split(';'));
        IEnumerable<string> friends = Items("InternalsVisibleTo").Append($"{Path.GetFileNameWithoutExtension(file)}.Tests");
        return string.Concat(Implicit.Concat(Items("Using")).Select(u => $"global using {u};\n")) +
            $"[assembly: System.Reflection.AssemblyVersion(\"{typeof(MutableProject).Assembly.GetName().Version}\")]\n" +
            string.Concat(friends.Select(friend => $"[assembly: System.Runtime.CompilerServices.InternalsVisibleTo(\"{friend}\")]\n"));
    }

    private static IEnumerable<MetadataReference> References() =>
        ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
        .Where(File.Exists).Select(path => MetadataReference.CreateFromFile(path).WithAliases(AliasesOf(path)));

    /// <summary>The same alias as in the project Ordering.</summary>
    private static string[] AliasesOf(string path) => Path.GetFileName(path) is "Blake3.Native.dll" ? ["Native"] : [];
}
