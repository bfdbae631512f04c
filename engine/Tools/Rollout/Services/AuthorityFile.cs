using Aurigraph.Rollout.Credentials;

namespace Aurigraph.Rollout.Services;

/// <summary>The authority by which nodes verify a server.</summary>
/// <param name="Service">The key of the server in <c>live</c>.</param>
/// <param name="Source">The user's file that it is copied from; null if the rollout starts the server and issues its certificate.</param>
/// <param name="Containers">IDs of the containers whose nodes need it.</param>
internal sealed record AuthorityFile(string Service, string? Source, IReadOnlyList<string> Containers)
    : CredentialFile($"{Service}-authority.pem", $"{Service}-authority.pem", $"live.{Service}.authority");
