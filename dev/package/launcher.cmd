@echo off
rem Runs the command line of an unpacked package with its own runtime, or else with Java 25 or later from JAVA_HOME or the PATH.
setlocal
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java"
set "FLAGS=-XX:+UseSerialGC --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
if exist "%~dp0runtime\bin\java.exe" set "JAVA=%~dp0runtime\bin\java.exe" & goto run
set "VERSION=0"
for /f "tokens=2 delims=.- " %%v in ('call "%JAVA%" --version 2^>nul ^| findstr /b "openjdk java"') do set "VERSION=%%v"
if %VERSION% LSS 25 (
  echo mandala: this package needs Java 25 or later: install it, or set JAVA_HOME 1>&2
  exit /b 1
)
:run
rem Java takes the first resolver of names that it finds, and dnsjava has one too.
for %%j in ("%~dp0lib\mandala-cli*.jar") do set "OWN=%%~fj"
"%JAVA%" %FLAGS% "-Dmandala.home=%~dp0." -cp "%OWN%;%~dp0lib\*" network.mandala.cli.Main %*
exit /b %ERRORLEVEL%
