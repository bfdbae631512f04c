namespace Aurigraph.Capacity.Claims;

/// <summary>The claims about a system, and the contradictions between their sources.</summary>
/// <param name="Name">Name of the file.</param>
/// <param name="Description">Whose claims these are; empty when not stated.</param>
/// <param name="Sources">The documents, in the order of the file.</param>
/// <param name="Claims">The claims, in the order of the file.</param>
/// <param name="Contradictions">The contradictions, by number.</param>
public sealed record ClaimSet(string Name, string Description, IReadOnlyList<ClaimSource> Sources, IReadOnlyList<Claim> Claims,
    IReadOnlyList<Contradiction> Contradictions);

/// <summary>A document that states claims.</summary>
/// <param name="Name">Short name that claims refer to.</param>
/// <param name="Title">Title of the document.</param>
public sealed record ClaimSource(string Name, string Title);
