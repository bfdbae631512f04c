namespace Aurigraph.Storage.States;

/// <summary>A snapshot of a database. It keeps old data from being reclaimed, and must be disposed before the database.</summary>
public interface IKeyValueImage : IKeyValueReader;
