using System.CommandLine;
using Growr.Features.Backups;
using Growr.Features.Backups.Places;
using Growr.Host.Backup.Scheduled;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Scheduled;

/// <summary>These tests only parse. They contact no address.</summary>
public sealed class BackupOptionsTests
{
    [Theory]
    [InlineData("--backup-every 1h", "needs --backup-to")]
    [InlineData("--require-backups", "does not start without backups")]
    [InlineData("--backup-to data", "inside the data folder")]
    [InlineData("--backup-to data/..old", "inside the data folder")]
    [InlineData("--backup-to disk --backup-every 60", "from 1m to 7d")]
    [InlineData("--backup-to disk --backup-every 0m", "from 1m to 7d")]
    [InlineData("--backup-to disk --backup-every 8d", "from 1m to 7d")]
    [InlineData("--backup-to disk --backup-recipient age1short", "not a public key")]
    [InlineData("--backup-to s3://office", "https://HOST/BUCKET")]
    [InlineData("--backup-to https://127.0.0.1", "https://HOST/BUCKET")]
    [InlineData("--backup-to https://key:secret@127.0.0.1/office", "without keys")]
    [InlineData("--backup-to https://127.0.0.1/office?zone=a", "?region=NAME")]
    public void A_wrong_option_is_explained(string typed, string said) =>
        Assert.Contains(said, Assert.Throws<UserError>(() => Read(typed)).Message);

    [Theory, InlineData("", false, false), InlineData("", true, true), InlineData("--require-backups", false, true)]
    [InlineData("--require-backups=false", true, true)]
    public void Only_a_trial_works_without_a_recovery_key(string typed, bool isPublic, bool isRequired) =>
        Assert.Equal(isRequired, Read($"--backup-to data-backups {typed}", isPublic).IsRequired);

    [Theory, InlineData("", 60), InlineData("--backup-every 15m", 15), InlineData("--backup-every 2d", 2_880)]
    [InlineData("--require-backups", 60)]
    public void The_interval_is_an_hour_by_default(string typed, int minutes) =>
        Assert.Equal(minutes, Read($"--backup-to data-backups {typed}").Every.TotalMinutes);

    [Theory]
    [InlineData("https://s3.af-south-1.store.example/office/", "", "af-south-1")]
    [InlineData("https://s3.my.store.example/office/a/b c", "a/b c/", "us-east-1")]
    [InlineData("http://127.0.0.1:3900/office/a/.?region=garage", "a/", "garage")]
    public void An_address_names_the_bucket_the_folder_and_the_region(string text, string prefix, string region) =>
        Assert.Equal(new(new(new(text), "/"), "office", prefix, region), BucketAddress.Parse(text));

    private static BackupSettings Read(string typed, bool isPublic = false)
    {
        var (command, options) = (new Command("run"), new BackupOptions());
        options.AddTo(command);
        return options.Read(command.Parse(typed), "data", isPublic);
    }
}
