namespace Aurigraph.PlantedFaults.Tests.Mutants;

/// <summary>A known protocol fault, planted by changing the source text. Production code has no switch for it.</summary>
/// <param name="Name">The description of the fault, which is also its key in tests/PlantedFaults/README.md.</param>
/// <param name="Project">The folder of the changed project.</param>
/// <param name="Edits">The changes.</param>
internal sealed record Mutant(string Name, string Project, params Edit[] Edits)
{
    /// <inheritdoc/>
    public override string ToString() => Name;
}

/// <summary>One change of a source file.</summary>
/// <param name="File">The file, relative to the folder of the project.</param>
/// <param name="Find">The text to replace. It must occur in the file exactly once.</param>
/// <param name="Replace">The replacement.</param>
internal sealed record Edit(string File, string Find, string Replace)
{
    /// <summary>The folder of the changed project; null for the project of the mutant.</summary>
    public string? Project { get; init; }
}
