namespace Aurigraph.Rollout.Services;

/// <summary>The password of a server. It reaches the nodes in the same way as the secret of the cluster.</summary>
/// <param name="Service">The key of the server in <c>live</c>, which is also the name of the secret in Compose.</param>
/// <param name="Source">The user's file that it is copied from; null if the rollout starts the server and draws it.</param>
/// <param name="Containers">IDs of the containers whose nodes need it.</param>
internal sealed record PasswordFile(string Service, string? Source, IReadOnlyList<string> Containers)
{
    /// <summary>Path within the rollout. A copy has another name, so that no later rollout takes it for a password that it drew.</summary>
    public string Path => Source is null ? $"{Service}.password" : $"own-{Service}.password";

    /// <summary>Path in a container.</summary>
    public string InContainer => $"/run/secrets/{Service}";

    /// <summary>Path in a systemd unit.</summary>
    public string InUnit => $"${{CREDENTIALS_DIRECTORY}}/{Path}";

    /// <summary>The key of the scenario that names the file.</summary>
    public string Key => $"live.{Service}.password";

    /// <summary>Variable that Compose reads it from.</summary>
    public string Variable => $"AURIGRAPH_{Service.ToUpperInvariant()}";
}
