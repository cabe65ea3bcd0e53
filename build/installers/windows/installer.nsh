!define RAFTPAD_EXE "$INSTDIR\${APP_EXECUTABLE_FILENAME}"
; The same ID as in electron/platforms.ts.
!define RAFTPAD_NOTIFICATIONS "{7B0C4D52-9A1E-4F63-8C27-5E3D6A90B1F4}"

; electron-builder declares these two only if it checks for a running app itself.
!include "getProcessInfo.nsh"
Var pid

; electron-builder kills a running app. Asking it to quit lets it save its text and hand over its leadership first.
!macro customCheckAppRunning
  !insertmacro IS_POWERSHELL_AVAILABLE
  !insertmacro FIND_PROCESS "${APP_EXECUTABLE_FILENAME}" $R0
  ${if} $R0 == 0
    ${ifNot} ${isUpdated}
      MessageBox MB_OKCANCEL|MB_ICONEXCLAMATION "$(appRunning)" /SD IDOK IDOK +2
      Quit
    ${endIf}
    ; With --hidden, a version that does not know --quit opens no window.
    Exec '"${RAFTPAD_EXE}" --quit --hidden'
    ${for} $R1 1 10
      Sleep 1000
      !insertmacro FIND_PROCESS "${APP_EXECUTABLE_FILENAME}" $R0
      ${if} $R0 != 0
        ${break}
      ${endIf}
    ${next}
  ${endIf}
  ; Another profile may still run, or the window asks about unsaved text.
  !insertmacro _CHECK_APP_RUNNING
!macroend

!macro customInstall
  ; Windows allows the connections of the other laptops only with a rule in its firewall. Only an administrator can change
  ; these rules, so Windows asks, unless an earlier installation has left the rule. Without the rule, the page
  ; "Find the others" in the app shows the same commands.
  nsExec::Exec '"$SYSDIR\cmd.exe" /c netsh advfirewall firewall show rule name=Raftpad verbose | findstr /i /l /c:"${RAFTPAD_EXE}"'
  Pop $0
  ${if} $0 != 0
    ; The first command removes rules that block Raftpad. Windows adds them if a person cancels its question about the app.
    ExecShellWait "runas" "$SYSDIR\cmd.exe" '/c "netsh advfirewall firewall delete rule name=all program="${RAFTPAD_EXE}" & netsh advfirewall firewall add rule name=Raftpad dir=in action=allow program="${RAFTPAD_EXE}" remoteip=localsubnet"' SW_HIDE
  ${endIf}
  ; electron-builder registers file types on Windows, but no links.
  WriteRegStr SHELL_CONTEXT "Software\Classes\raftpad" "" "URL:raftpad"
  WriteRegStr SHELL_CONTEXT "Software\Classes\raftpad" "URL Protocol" ""
  WriteRegStr SHELL_CONTEXT "Software\Classes\raftpad\shell\open\command" "" '"${RAFTPAD_EXE}" "%1"'
!macroend

!macro customUnInstall
  ; An installer passes --updated to the uninstaller of the version that it replaces.
  ${ifNot} ${isUpdated}
    ExecShellWait "runas" "$SYSDIR\netsh.exe" 'advfirewall firewall delete rule name=all program="${RAFTPAD_EXE}"' SW_HIDE
    DeleteRegKey SHELL_CONTEXT "Software\Classes\raftpad"
    ; The app registers its start at login, its links and its notifications for the account, also if it is installed for all.
    DeleteRegValue HKCU "Software\Microsoft\Windows\CurrentVersion\Run" "${APP_ID}"
    DeleteRegValue HKCU "Software\Microsoft\Windows\CurrentVersion\Explorer\StartupApproved\Run" "${APP_ID}"
    DeleteRegKey HKCU "Software\Classes\raftpad"
    DeleteRegKey HKCU "Software\Classes\CLSID\${RAFTPAD_NOTIFICATIONS}"
    SetShellVarContext current
    Delete "$SMPROGRAMS\${PRODUCT_NAME}.lnk"
    ${if} $installMode == "all"
      SetShellVarContext all
    ${endIf}
    MessageBox MB_OK|MB_ICONINFORMATION "Your notes are still on this laptop, in %APPDATA%\Raftpad.$\r$\n$\r$\nDelete this folder if you no longer need them." /SD IDOK
  ${endIf}
!macroend
