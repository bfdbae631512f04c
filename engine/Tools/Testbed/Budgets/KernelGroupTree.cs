namespace Aurigraph.Testbed.Budgets;

/// <summary>The hierarchy that the kernel has mounted.</summary>
internal sealed class KernelGroupTree : IGroupTree
{
    /// <inheritdoc/>
    public void Create(string folder) => Directory.CreateDirectory(folder);

    /// <inheritdoc/>
    public void Write(string folder, string file, string value) => GroupFile.Write(folder, file, value);

    /// <inheritdoc/>
    public void Remove(string folder) => Directory.Delete(folder);
}
