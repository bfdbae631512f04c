using Aurigraph.Rollout.Credentials;

namespace Aurigraph.Rollout.Services;

/// <summary>The password of a server. A copy of the user's has another path, so that no later rollout takes it for one that it
/// drew.</summary>
/// <param name="Service">The key of the server in <c>live</c>, which is also the name of the secret in Compose.</param>
/// <param name="Source">The user's file that it is copied from; null if the rollout starts the server and draws it.</param>
/// <param name="Containers">IDs of the containers whose nodes need it.</param>
internal sealed record PasswordFile(string Service, string? Source, IReadOnlyList<string> Containers)
    : CredentialFile(Service, Source is null ? $"{Service}.password" : $"own-{Service}.password", $"live.{Service}.password");
