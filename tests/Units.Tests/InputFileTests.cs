namespace Aurigraph.Units.Tests;

public sealed class InputFileTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    [Fact]
    public void A_file_within_the_limit_is_read()
    {
        File.WriteAllText(_file, "1234");
        Assert.Equal("1234", InputFile.ReadText(_file, 4));
        Assert.Equal("1234"u8, InputFile.ReadBytes(_file, 4));
    }

    [Fact]
    public void A_longer_file_is_refused_also_through_a_link()
    {
        File.WriteAllText(_file, new string('x', 1_000));
        string link = _file + ".link";
        File.CreateSymbolicLink(link, _file);
        try
        {
            Assert.Equal("the file is longer than 999 bytes",
                Assert.Throws<FileTooLongException>(() => InputFile.ReadText(link, 999)).Message);
        }
        finally
        {
            File.Delete(link);
        }
    }

    [Theory]
    [InlineData("5AFC7280")]
    [InlineData("5AC3BC72E282AC")]
    [InlineData("EFBBBF5AC3BC72E282AC")]
    [InlineData("FFFE5A00FC007200AC20")]
    [InlineData("5A00FC007200AC20")]
    [InlineData("FEFF005A00FC007220AC")]
    [InlineData("005A00FC007220AC")]
    [InlineData("FFFE00005A000000FC00000072000000AC200000")]
    public void Text_is_read_in_the_encodings_that_editors_save(string bytes)
    {
        File.WriteAllBytes(_file, Convert.FromHexString(bytes));
        Assert.Equal("Zür€", InputFile.ReadText(_file, 100));
    }

    [Fact]
    public void A_missing_file_is_an_error() =>
        Assert.Throws<FileNotFoundException>(() => InputFile.ReadText(_file + ".missing", 4));

    public void Dispose() => File.Delete(_file);
}
