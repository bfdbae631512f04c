namespace Aurigraph.Testbed.Budgets;

/// <summary>Changes a hierarchy of control groups. Unlike plain folders, a group comes and goes with its files, and a write can be refused
/// with an <see cref="IOException"/>.</summary>
internal interface IGroupTree
{
    /// <summary>Creates a group, unless it exists.</summary>
    void Create(string folder);

    /// <summary>Writes to a file of a group.</summary>
    void Write(string folder, string file, string value);

    /// <summary>Removes a group without processes.</summary>
    void Remove(string folder);
}
